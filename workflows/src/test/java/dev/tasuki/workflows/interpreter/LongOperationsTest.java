package dev.tasuki.workflows.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** No undo begins beside an operation whose worker was lost while it waited for the target. */
final class LongOperationsTest {
  private static final String RESTORE = "aws.rds.restore";
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private static World losing(String action) {
    PinnedRunbook sample =
        SampleRunbooks.of(
            SampleRunbooks.undoneBy(
                SampleRunbooks.action("s", "cordon"), SampleRunbooks.action("back", "uncordon")));
    String renamed = Json.write(sample).replace("\"cordon\"", "\"" + action + "\"");
    return World.of(Json.read(renamed, PinnedRunbook.class)).loses(action);
  }

  @Test
  void theRunAsksFirstWhetherItIsSettlingPausedOrWithoutAWorker() {
    CallFailure noWorker =
        ScriptedCalls.failure(RunbookError.NO_WORKER, "none").with("neverStarted", true).result();
    for (World world :
        List.of(
            losing(RESTORE).go().abort("", true),
            losing(RESTORE).go().turn(true).pass(MINUTE).abort("", true).turn(false),
            losing(RESTORE)
                .hangs(RESTORE)
                .go()
                .pass(MINUTE)
                .abort("", true)
                .ends(RESTORE, noWorker))) {
      world.pass(MINUTE).heldAt("s", "done", "skip", "abort");
      assertThat(world.view().open().held().getFirst().why()).contains("may still be working");
      assertThat(world.ran()).containsOnly("s");

      assertThat(world.happened("s").ended(RunState.ABORTED).ran()).endsWith("s/undo/back");
    }
  }

  @Test
  void nobodyIsAskedWithoutAnUndoAboutAShortChangeOrUnderOlderRules() {
    losing(RESTORE).go().pass(MINUTE).ended(RunState.DONE);
    losing(RESTORE).go().abort("", false).pass(MINUTE).ended(RunState.ABORTED);
    losing("cordon").go().abort("", true).pass(MINUTE).ended(RunState.ABORTED);
    losing(RESTORE).goBy(9).abort("", true).pass(MINUTE).ended(RunState.ABORTED);
  }
}
