package dev.tasuki.runbook.library;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.FinishOutcome;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A shipped runbook that changes a cluster checks that the harm is gone, or says why it does not.
 */
final class VerifiedFixesTest {
  private static final Library SHIPPED = Library.load(List.of(), StandardCatalogue.get());
  private static final String CHECK = "harm-is-gone";

  /** These set {@code verified} without the shared check. */
  private static final Map<String, String> JUDGE_BY_THEMSELVES =
      Map.ofEntries(
          entry("cluster-dns-recover", "It measures the answers that fail or are slow."),
          entry("db-restore-and-cutover", "It tests a write, or the application."),
          entry("efs-restore-from-backup", "It tests the application."),
          entry(
              "kubernetes-secret-rotate", "It checks the new value, and the health of its users."),
          entry("vulnerable-image-contain", "It searches for the image again."),
          entry("node-load-relieve", "It measures the load of the node."),
          entry("pvc-bind-and-mount-recover", "It reads whether the claim or a pod still waits."),
          entry("admission-webhook-bypass", "Never verified: it sends no request to the webhook."),
          entry("eks-addon-recover", "Never verified: any workload may depend on the add-on."),
          entry(
              "multi-cluster-traffic-failover", "Never verified: the harm is in another cluster."),
          entry("node-volumes-release", "Never verified: the pods belong to many workloads."));

  private static final Map<String, String> REPAIR_NO_WORKLOAD =
      Map.ofEntries(
          entry("argocd-autosync-restore", "It ends a temporary measure."),
          entry("batch-rerun", "It repeats a Job, and waits until that has succeeded."),
          entry("cluster-capacity-restore", "It adds nodes, and waits until no pod lacks one."),
          entry("cluster-certificate-renew", "It renews a certificate, mostly before any harm."),
          entry("compromised-node-isolate", "It contains an attack."),
          entry("compromised-workload-quarantine", "It contains an attack."),
          entry("eks-upgrade", "It is planned work."),
          entry("k8s-audit-falco-restore", "It restores recording, which serves no request."),
          entry("kubernetes-access-revoke", "It contains an attack."),
          entry("leaked-secret-rotate", "It contains an attack."),
          entry("namespace-cost-cap", "It limits cost."),
          entry("network-path-restore", "In a cluster, it only tests a connection."),
          entry("node-replace", "It replaces a node."),
          entry("node-retire", "It removes a node that still works."),
          entry("node-taint-remove", "It ends a temporary measure."),
          entry("node-taint-track", "It starts the end of a temporary measure."),
          entry("spot-shortage-fallback", "It changes which instances may be launched."));

  @Test
  void exactlyThoseThatChangeAClusterWithoutTheCheckAreListedWithAReason() {
    List<String> unchecked =
        SHIPPED.runbooks().values().stream()
            .filter(runbook -> mustAnswer(runbook) && !checksTheHarm(runbook))
            .map(runbook -> runbook.definition().id())
            .toList();

    assertThat(unchecked)
        .as("end a runbook that repairs a workload with the block %s, or list it here", CHECK)
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(
                    JUDGE_BY_THEMSELVES.keySet().stream(), REPAIR_NO_WORKLOAD.keySet().stream())
                .toList());
  }

  static Stream<Named<CheckedRunbook>> repairs() {
    return SHIPPED.runbooks().values().stream()
        .filter(runbook -> checksTheHarm(runbook) || judgesByItself(runbook))
        .map(runbook -> Named.of(runbook.definition().id(), runbook));
  }

  @ParameterizedTest
  @MethodSource("repairs")
  void everySuccessOfARepairSaysWhetherItIsVerified(CheckedRunbook runbook) {
    List<Step.Finish> successes =
        steps(runbook)
            .filter(placed -> !onlyInADiagnosis(placed))
            .map(PlacedStep::step)
            .filter(Step.Finish.class::isInstance)
            .map(Step.Finish.class::cast)
            .filter(finish -> finish.outcome() == FinishOutcome.DONE)
            .toList();

    assertThat(successes).isNotEmpty();
    assertThat(successes)
        .filteredOn(finish -> finish.verified().isEmpty())
        .extracting(Step::name)
        .as("steps that finish as done without \"verified\"")
        .isEmpty();
  }

  /** One that changes a cluster through AWS alone counts once it is listed. */
  private static boolean mustAnswer(CheckedRunbook runbook) {
    return judgesByItself(runbook)
        || runbook.calls().stream().anyMatch(VerifiedFixesTest::changesACluster);
  }

  private static boolean changesACluster(ContractFacts call) {
    return call.risk() != Risk.READ
        && call.action().matches("(kubernetes|mesh|argocd|gitops)\\..*");
  }

  private static boolean judgesByItself(CheckedRunbook runbook) {
    return JUDGE_BY_THEMSELVES.containsKey(runbook.definition().id());
  }

  private static boolean checksTheHarm(CheckedRunbook runbook) {
    return steps(runbook)
        .anyMatch(placed -> placed.step() instanceof Step.Block it && it.block().equals(CHECK));
  }

  private static boolean onlyInADiagnosis(PlacedStep placed) {
    return placed.outwards().stream()
        .flatMap(around -> around.step().head().when().stream())
        .anyMatch(when -> when.text().matches("(?s)run\\.mode == \"diagnose\"( && .*)?"));
  }

  private static Stream<PlacedStep> steps(CheckedRunbook runbook) {
    return Outline.of(runbook.definition()).placedSteps().stream();
  }
}
