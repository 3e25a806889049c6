package dev.tasuki.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.journal.bundle.EvidenceBundle;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.fake.Barrier;
import dev.tasuki.sandbox.fake.Moment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tasuki's main job on a real Temporal server: an alert, an approval in Slack, a worker that is
 * killed after a change and before its answer, and evidence of all that.
 */
final class MainJobIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private Sandbox sandbox;

  @BeforeEach
  void start() {
    sandbox = Sandbox.start(SandboxOptions.quiet(SharedSandbox.home(), folder.resolve("sandbox")));
  }

  /** Killed, they do not spend half a minute on archives of classes that no test here needs. */
  @AfterEach
  void stop() {
    sandbox.killWorker();
    sandbox.killStarter();
    sandbox.close();
  }

  @Test
  void anApprovedChangeSurvivesAKilledWorkerHappensOnceAndIsProven()
      throws IOException, InterruptedException {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    Barrier terminated = recovery.holdTermination(Moment.AFTER_EFFECT);

    String run = recovery.alert();
    RunView.Question asked = recovery.awaitQuestion(run).questions().getFirst();
    recovery.assertUntouched();
    SeenInSlack slack = new SeenInSlack(sandbox);
    String hanako = sandbox.person(DemoPerson.HANAKO).slackUser();
    slack
        .slack()
        .clickAs(
            hanako, slack.message(run, ApprovalReference.APPROVE).ts(), ApprovalReference.APPROVE);

    terminated.awaitReached(PATIENCE);
    sandbox.killWorker();
    terminated.drop();
    sandbox.startWorker();
    recovery.assertReplacedOnce(recovery.awaitEnd(run));

    Path evidence = folder.resolve("run.zip");
    String configuration = sandbox.configuration().toString();
    var _ =
        tasuki("evidence", "export", run, "--config", configuration, "--out", evidence.toString());
    assertThat(tasuki("evidence", "verify", evidence.toString()))
        .contains("from its start to its end", "decisions were signed");
    assertThat(new String(EvidenceBundle.read(evidence).parts().get("entries.jsonl"), UTF_8))
        .containsPattern("\"kind\":\"intent\".*hanako.*" + asked.digest());
  }

  private static String tasuki(String... arguments) {
    Cli.Said said = Cli.run(List.of(arguments));
    assertThat(said.code()).as(said.text()).isZero();
    return said.text();
  }
}
