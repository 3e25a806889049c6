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
    String name = name(clickId, person);
    return Optional.ofNullable(run.memory.clicks.get(name))
        .map(english -> run.memory.clickTexts.getOrDefault(name, Text.EMPTY).withEnglish(english));
  }

  public void count(String clickId, Person person, Text answer) {
    run.memory.clicks.put(name(clickId, person), answer.english());
    run.memory.clickTexts.put(name(clickId, person), answer);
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
