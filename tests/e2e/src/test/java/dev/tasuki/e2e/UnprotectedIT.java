package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.StarterApi;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** An installation without a journal, before and after {@code tasuki setup}. */
final class UnprotectedIT {
  private static final String COMMAND = "tasuki setup --write";

  @Test
  void newRunsOnlyReadAndNotifyUntilTheSetup(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
      throws IOException {
    try (Sandbox sandbox = TestingTasuki.prepare(folder.resolve("sandbox"))) {
      Files.writeString(
          OwnRunbook.runbooksIn(folder, sandbox).resolve("tell.yaml"),
          "runbook: tell\nsteps: [{ id: tell, slack.post: { text: The disk is full. } }]\n");
      sandbox.startApplications();
      Recovery begun = Recovery.ofSomeNode(sandbox);
      String run = begun.alert();
      var _ = begun.awaitApprovalRequest(run);
      sandbox.endApplications();
      sandbox.configure(yaml -> yaml.replaceFirst("(?m)^journal: .*\n", ""));
      sandbox.startApplications();

      // No starter has refused this run, so the worker must.
      begun.approve(run);
      HeldStep held =
          begun.await(run, "is held", it -> !it.open().held().isEmpty()).open().held().getFirst();
      assertThat(held.toString()).contains("TSK360", COMMAND);
      begun.assertUntouched();
      assertOnlyReadsAndNotificationsStart(sandbox);

      sandbox.endApplications();
      Cli.Said said =
          Cli.run(List.of("setup", "--write", "--config", sandbox.configuration().toString()));
      assertThat(said.code()).as(said.text()).isZero();
      // The sandbox's earlier journal was signed by another key.
      sandbox.configure(yaml -> yaml.replaceFirst("folder: \"?journal\"?", "folder: second"));
      Files.createDirectory(sandbox.folder().resolve("second"));
      sandbox.startApplications();
      Recovery.done(begun.order(run, DemoPerson.HANAKO, held, WayOn.RETRY));
      var _ = begun.await(run, "cordons its node", _ -> begun.cordons() > 0);
      assertThat(new WrittenBySandbox(sandbox).textOf("second")).contains("kubernetes.cordon");
    }
  }

  private static void assertOnlyReadsAndNotificationsStart(Sandbox sandbox) throws IOException {
    Recovery other = Recovery.ofSomeNode(sandbox);
    StarterApi.Answer refused =
        sandbox
            .api()
            .post(
                "/api/v1/runs",
                sandbox.person(DemoPerson.TARO),
                """
                {"runbook": "node-replace", "target": "prod-a", "mode": "execute",
                 "parameters": {"node": "%s"}, "reason": "it is unhealthy"}
                """
                    .formatted(other.node()));
    assertThat(refused.body()).contains("TSK360", "these settings: journal", COMMAND);
    assertThat(other.awaitEnd(other.alert()).start().mode()).isEqualTo(Mode.DIAGNOSE);
    other.assertUntouched();
    String told = ManualStart.withoutTarget(sandbox, "tell", Map.of(), "they should know");
    assertThat(other.awaitEnd(told).state()).isEqualTo(RunState.DONE);
    for (int port :
        List.of(sandbox.ports().workerManagement(), sandbox.ports().starterManagement())) {
      try (InputStream ready =
          URI.create("http://127.0.0.1:" + port + "/health/ready").toURL().openStream()) {
        assertThat(ready).asString(StandardCharsets.UTF_8).contains(COMMAND);
      }
    }
  }
}
