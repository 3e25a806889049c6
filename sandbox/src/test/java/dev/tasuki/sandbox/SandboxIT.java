package dev.tasuki.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.testing.SampleAlert;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import io.temporal.api.workflowservice.v1.DescribeNamespaceRequest;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SandboxIT {
  private static final Path HOME = Path.of(System.getProperty("tasuki.home", ".."));

  @TempDir Path folder;

  @Test
  void twoAtOnceHaveAllTheirPartsAndLeaveNoProcess() {
    List<ChildProcess> children;
    try (Sandbox one = Sandbox.prepare(SandboxOptions.quiet(HOME, folder.resolve("one")));
        Sandbox two = Sandbox.prepare(SandboxOptions.quiet(HOME, folder.resolve("two")))) {
      children = List.of(one.processes(), two.processes()).stream().flatMap(List::stream).toList();
      assertThat(children).hasSize(4).allMatch(ChildProcess::alive);
      assertThat(namespaceIsThere(one)).isTrue();
      assertThat(namespaceIsThere(two)).isTrue();
      Loaded configuration = ConfigurationReader.read(one.configuration(), new TreeMap<>());
      assertThat(configuration.problems()).isEmpty();
      assertThat(configuration.configuration()).isPresent();
    }
    assertThat(children).noneMatch(ChildProcess::alive);
  }

  @Test
  void whatIsStartedFirstAfterABuildLeavesArchivesByWhichLaterOnesStartQuicker() {
    try (Sandbox sandbox = Sandbox.start(SandboxOptions.quiet(HOME, folder.resolve("one")))) {
      assertThat(sandbox.processes()).hasSize(4).allMatch(ChildProcess::alive);
      // Later tests start from these archives, so the classes of a run are to be in them.
      replaceAnUnhealthyNode(sandbox);
    }
    Installation installation = Installation.at(HOME);
    assertThat(List.of(Program.WORKER, Program.STARTER))
        .allMatch(program -> installation.archived(program, System.getenv()));
  }

  @Test
  void temporalGoesOnAfterAKillAndItsCrashEndsTheWaitForTheWorker() {
    try (Sandbox sandbox = Sandbox.prepare(SandboxOptions.quiet(HOME, folder.resolve("one")))) {
      sandbox.killTemporal();
      sandbox.supervise();
      sandbox.startTemporal();
      assertThat(namespaceIsThere(sandbox)).isTrue();

      ProcessHandle.of(sandbox.processes().getFirst().pid()).orElseThrow().destroyForcibly();
      assertThatThrownBy(sandbox::startWorker)
          .hasMessageContainingAll("Temporal server has ended", "temporal.log");
      sandbox.killWorker();
    }
  }

  @Test
  void aTerminatedInstanceTakesItsNodeAwayAndAnotherJoins() {
    try (Sandbox sandbox = Sandbox.prepare(SandboxOptions.quiet(HOME, folder.resolve("one")))) {
      String ill = sandbox.makeNodeUnhealthy();
      String provider =
          sandbox.kubernetes().node(ill).orElseThrow().at("/spec/providerID").asText();
      String instance = provider.substring(provider.lastIndexOf('/') + 1);
      Groups.terminate(sandbox.aws().url(), instance);
      assertThat(sandbox.aws().effects().effects())
          .singleElement()
          .satisfies(effect -> {
            assertThat(effect.verb()).isEqualTo("TerminateInstanceInAutoScalingGroup");
            assertThat(effect.name()).isEqualTo(instance);
          });
      assertThat(
              Await.until(
                  Duration.ofSeconds(20),
                  () ->
                      sandbox.kubernetes().node(ill).isEmpty()
                          && sandbox.kubernetes().nodes().size() == 6
                          && sandbox.kubernetes().nodes().stream()
                              .allMatch(node ->
                                  node.at("/status/conditions")
                                      .findValuesAsText("reason")
                                      .contains("KubeletReady"))))
          .isTrue();
    }
  }

  private static void replaceAnUnhealthyNode(Sandbox sandbox) {
    String alert =
        SampleAlert.nodeNotReady(
            sandbox.clusterName(),
            sandbox.makeNodeUnhealthy(),
            "firing",
            Instant.now().minusSeconds(900),
            new TreeMap<>(Map.of("tasuki_patience", "5s", "tasuki_steady", "5s")));
    String run =
        Json.read(sandbox.sendAlert(alert).body(), JsonNode.class).at("/runs/0/id").asText();
    assertThat(Await.until(Duration.ofMinutes(3), () -> approveUntilDone(sandbox, run))).isTrue();
  }

  /** Whether the run is done; no, too, while the worker is too busy to answer. */
  private static boolean approveUntilDone(Sandbox sandbox, String run) {
    DemoPerson approver = sandbox.person(DemoPerson.TARO);
    try {
      RunView view = sandbox.api().run(run, approver).view();
      for (OpenApproval request : view.open().approvals()) {
        var _ =
            sandbox.api().decide(run, approver, DecisionRequest.on(request, Verdict.APPROVE, ""));
      }
      return view.state() == RunState.DONE;
    } catch (RunbookException notYet) {
      return false;
    }
  }

  private static boolean namespaceIsThere(Sandbox sandbox) {
    WorkflowServiceStubs stubs =
        WorkflowServiceStubs.newServiceStubs(
            WorkflowServiceStubsOptions.newBuilder()
                .setSystemInfoTimeout(Duration.ofMinutes(1))
                .setTarget(sandbox.temporalAddress())
                .build());
    try {
      return stubs
          .blockingStub()
          .describeNamespace(DescribeNamespaceRequest.newBuilder().setNamespace("default").build())
          .hasNamespaceInfo();
    } finally {
      stubs.shutdownNow();
    }
  }
}
