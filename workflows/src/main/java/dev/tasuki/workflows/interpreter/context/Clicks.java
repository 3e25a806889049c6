package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Optional;

/** Deduplicates users' clicks, and remembers the reply to each. */
public final class Clicks {
  private final Run run;

  Clicks(Run run) {
    this.run = run;
  }

  public Optional<Text> told(String clickId, Person person) {
    return run.memory.clicks.replyTo(name(clickId, person));
  }

  public void count(String clickId, Person person, Text answer) {
    run.memory.clicks.count(name(clickId, person), answer);
  }

  private static String name(String clickId, Person person) {
    return clickId + " " + person.name();
  }

  public void checkRun(String workflowId, String firstRunId) {
    if (!workflowId.equals(run.start.body().workflowId())) {
      throw new RunbookException(
          RunbookError.USAGE_WRONG,
          Text.of("click.other-run", run.start.body().workflowId(), workflowId));
    }
    if (!firstRunId.equals(run.reference.firstRunId())) {
      throw new RunbookException(RunbookError.QUESTION_CHANGED, Text.of("click.earlier-run"));
    }
  }
}
