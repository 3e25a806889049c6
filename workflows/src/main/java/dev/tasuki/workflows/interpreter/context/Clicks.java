package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.state.ClickMemory;
import java.util.Optional;

/** Deduplicates users' clicks, and remembers the reply to each. */
public final class Clicks {
  private final ClickMemory memory;
  private final String ownWorkflowId;
  private final String ownFirstRunId;

  Clicks(ClickMemory memory, String workflowId, String firstRunId) {
    this.memory = memory;
    this.ownWorkflowId = workflowId;
    this.ownFirstRunId = firstRunId;
  }

  public Optional<Text> told(String clickId, Person person) {
    return memory.replyTo(name(clickId, person));
  }

  public void count(String clickId, Person person, Text answer) {
    memory.count(name(clickId, person), answer);
  }

  private static String name(String clickId, Person person) {
    return clickId + " " + person.name();
  }

  public void checkRun(String workflowId, String firstRunId) {
    if (!workflowId.equals(ownWorkflowId)) {
      throw new RunbookException(
          RunbookError.USAGE_WRONG, Text.of("click.other-run", ownWorkflowId, workflowId));
    }
    if (!firstRunId.equals(ownFirstRunId)) {
      throw new RunbookException(RunbookError.QUESTION_CHANGED, Text.of("click.earlier-run"));
    }
  }
}
