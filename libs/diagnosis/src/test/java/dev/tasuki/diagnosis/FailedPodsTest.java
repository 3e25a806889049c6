package dev.tasuki.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FailedPodsTest {
  private final WrittenCluster cluster = new WrittenCluster().running("api", "").service("api");

  private void step(String name, String owner, int seconds) {
    cluster
        .owned("Pod/" + name, owner)
        .logging(name, "ledger is not balanced")
        .with(
            "Pod/" + name,
            """
            spec: {nodeName: a, restartPolicy: Never, containers: [{name: main}, {name: push}]},
            status: {phase: Failed, containerStatuses: [
              {name: main, state: {terminated: {exitCode: 3, finishedAt: AGO_%dS}}},
              {name: push, state: {terminated: {exitCode: 1, finishedAt: AGO_%dS}}}]}\
            """,
            seconds + 1,
            seconds);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Workflow/close", "TaskRun/close", "SparkApplication/close"})
  void theStepThatFailedFirstIsQuotedWhoeverOwnsThePod(String owner) {
    step("close", owner, 2400);
    assertThat(cluster.causes("")).containsExactly("crash Pod/close manual");
    assertThat(cluster.causes("Pod/close")).containsExactly("crash Pod/close manual");
    assertThat(cluster.finding("")).contains(owner, "main ended with exit 3", "not balanced");
    assertThat(cluster.causes("Deployment/api")).isEmpty();
  }

  @Test
  void aNodeThatWasRemovedAfterThePodFailedIsNotBlamed() {
    step("close", "Workflow/close", 2400);
    cluster.with("Pod/close", "spec: {nodeName: gone}");
    assertThat(cluster.causes("")).containsExactly("crash Pod/close manual");
  }

  @Test
  void anOldFailureCountsOnlyIfThePodIsNamed() {
    step("close", "Workflow/close", 90_000);
    assertThat(cluster.causes("")).isEmpty();
    assertThat(cluster.causes("Pod/close")).containsExactly("crash Pod/close manual");
  }

  @ParameterizedTest
  @CsvSource({"close-1700,main,0", "close-1800,main,0", "close-1700,notify,1", "other-1800,main,1"})
  void onlyARetryOrALaterRunEndsAFailure(String workflow, String container, int causes) {
    step("close", "Workflow/close-1700", 2400);
    cluster
        .owned("Pod/next", "Workflow/" + workflow)
        .with(
            "Pod/next",
            "metadata: {creationTimestamp: AGO_9M}, spec: {containers: [{name: %s}, {name: push}]}, status: {phase: Succeeded}",
            container);
    assertThat(cluster.causes("")).hasSize(causes);
  }

  @Test
  void aFailureThatItsOwnerHasCopedWithIsNoCause() {
    step("optional", "Workflow/close", 2400);
    step("executor", "Pod/api", 2400);
    cluster.with("Workflow.argoproj.io/close", "status: {phase: Succeeded}");
    assertThat(cluster.causes("")).isEmpty();
  }

  @Test
  void aPodThatTheKubeletRejectedCountsUntilItIsReplaced() {
    cluster
        .owned("Pod/rejected", "ReplicaSet/api")
        .with(
            "Pod/rejected",
            "metadata: {creationTimestamp: AGO_1M}, spec: {nodeName: a}, status: {phase: Failed, reason: OutOfcpu}");
    assertThat(cluster.causes("")).isEmpty();
    cluster.with("Deployment/api", "spec: {replicas: 2}");
    assertThat(cluster.finding("")).contains("OutOfcpu");
  }
}
