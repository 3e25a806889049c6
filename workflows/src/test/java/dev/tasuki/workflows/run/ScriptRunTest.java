package dev.tasuki.workflows.run;

import static dev.tasuki.workflows.interpreter.SampleRunbooks.action;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.timeout;
import static dev.tasuki.workflows.interpreter.SampleRunbooks.withScripts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.error.RunbookError;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The activities and timers of scripts, on a Temporal server. */
final class ScriptRunTest extends OnTestServer {
  private static final String ID = "node-replace:prod-a:7f3ak29q5d";
  private static final ExecutionReport RUNNING = new ExecutionReport.Running(Duration.ofMinutes(1));

  private void run() {
    start(withScripts(timeout(action("s", "script"), "12h"), action("r", "look")), ID, false);
    assertThat(stub(ID).getResult(RunOutcome.class).outcome()).isEqualTo(RunState.DONE);
  }

  @Test
  void aStartThatNeverArrivedIsRepeatedAndFollowed() throws Exception {
    handlers.failOnce("script", RunbookError.OUTCOME_UNKNOWN);
    handlers.reports.addAll(List.of(new ExecutionReport.NeverBegan(), RUNNING));

    run();

    assertThat(handlers.acted).containsExactly("s", "s", "r");
    replays(ID);
  }
}
