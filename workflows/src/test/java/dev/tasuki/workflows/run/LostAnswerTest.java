package dev.tasuki.workflows.run;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.SampleRunbooks;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A handler lives, and the answer to its request was lost. */
final class LostAnswerTest extends OnTestServer {
  private static final String ID = "node-replace:prod-a:lost";
  private static final String CORDON = "cordon";
  private static final PinnedRunbook CHANGE = SampleRunbooks.of(action(CORDON, CORDON));
  private static final SortedMap<String, Object> NOTED = new TreeMap<>(Map.of("uid", "u-1"));

  @Test
  void theNextAttemptGetsWhatTheHandlerHadNoted() throws Exception {
    handlers.failOnce(
        CORDON, RunbookError.OUTCOME_UNKNOWN, details().after(List.of(), NOTED, false));
    RunOutcome end = start(CHANGE, ID, false).getResult(RunOutcome.class);
    assertThat(end.outcome()).isEqualTo(RunState.DONE);
    assertThat(handlers.hinted).containsExactly(Optional.empty(), Optional.of(NOTED));
    replays(ID);
  }

  @Test
  void detailsThatNoHandlerWritesAreNoHint() throws Exception {
    handlers.failOnce(CORDON, RunbookError.OUTCOME_UNKNOWN, "failed by hand");
    RunOutcome end = start(CHANGE, ID, false).getResult(RunOutcome.class);
    assertThat(end.outcome()).isEqualTo(RunState.DONE);
    assertThat(handlers.hinted).containsExactly(Optional.empty(), Optional.empty());
    replays(ID);
  }

  private static FailureDetails details() {
    return new FailureDetails(
        RunbookError.OUTCOME_UNKNOWN.id(),
        Text.unkeyed("the connection was cut"),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }
}
