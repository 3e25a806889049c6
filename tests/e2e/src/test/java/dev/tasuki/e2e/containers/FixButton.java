package dev.tasuki.e2e.containers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.e2e.Recovery;
import dev.tasuki.e2e.console.FirstPage;
import dev.tasuki.e2e.console.Visitor;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.containers.ContainerCluster;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;

/** One fault of {@link FixButtonsIT}, for a sandbox that other tests use at the same time. */
record FixButton(Sandbox sandbox) {
  private static final String NAMESPACE = "button";
  private static final String ROW = NAMESPACE + "/Deployment/api";

  /**
   * A button takes no parameters, so only {@code tasuki.yml} can shorten the watch after its fix.
   */
  static void declareIn(ObjectNode settings) {
    settings.withObject("/console").put("enabled", true);
    settings.withObject("/runbook-settings/pod-crashloop-recover/parameters").put("steady", "5s");
  }

  void assertRollsBackABadRelease() throws IOException {
    try (SituationNamespace namespace = new SituationNamespace(sandbox, NAMESPACE)) {
      namespace.take(Situation.named("release-exits").entry().path("steps"));
      String alert =
          """
          { "version": "4", "status": "firing", "alerts": [{
              "status": "firing", "startsAt": "%s", "fingerprint": "5d1c0a7be2f34968", "annotations": {},
              "labels": { "alertname": "KubePodCrashLooping", "severity": "warning", "cluster": "%s",
                          "namespace": "%s", "pod": "%s", "container": "app", "reason": "CrashLoopBackOff" } }] }
          """
              .formatted(Instant.now(), sandbox.clusterName(), NAMESPACE, namespace.restartedPod());
      assertThat(sandbox.sendAlert(alert).runs()).isNotEmpty();

      String fix = pageOf(DemoPerson.JIRO).press(ROW);
      String id = URI.create(fix).getPath().replace("/console/runs/", "");
      Recovery runs = Recovery.watching(sandbox);
      var _ = runs.awaitApprovalRequest(id);
      assertThat(arguments()).as("before the approval").contains("exit 1");
      pageOf(DemoPerson.HANAKO).approve(fix);

      RunView end =
          runs.await(
              id, "ends or is held", run -> run.state().ended() || !run.open().held().isEmpty());
      assertThat(end.results().verified()).as("%s", end).contains(true);
      assertThat(arguments()).doesNotContain("exit 1");
      assertThat(namespace.servingSteadily()).isEqualTo(2);
    }
  }

  private FirstPage pageOf(String member) {
    return new FirstPage(Visitor.signedIn(sandbox.starterUrl(), sandbox.person(member)));
  }

  private String arguments() {
    return ContainerCluster.of(sandbox.kubernetes())
        .kubectl()
        .get(NAMESPACE, "deployment/api")
        .requiredAt("/spec/template/spec/containers/0/args")
        .toString();
  }
}
