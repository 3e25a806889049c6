package dev.tasuki.cli.importer.rundeck;

import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.util.Optional;

/** Drafts the step plug-ins that change nothing: they wait, name a value or end the job. */
final class ControlSteps {
  private static final String SLEEP = "nixy-waitfor-sleep(-workflow(-node)?-step)?";

  private final Job job;
  private final JobCommand command;
  private final JobFields settings;
  private final StepScope scope;

  ControlSteps(Job job, JobCommand command, StepScope scope) {
    this.job = job;
    this.command = command;
    this.scope = scope;
    settings = command.fields().fields("configuration");
  }

  /**
   * The step for the command.
   *
   * @throws NotUnderstoodException if it is another plug-in, or has settings without an equivalent
   */
  DraftStep step() {
    String type = command.type();
    Optional<DraftStep> step =
        switch (type) {
          case "" -> throw new NotUnderstoodException("rundeck.why.empty");
          case "copyfile" -> throw new NotUnderstoodException("rundeck.why.copy");
          case "flow-control" -> halt();
          case "export-var" -> export();
          case String _ when type.matches(SLEEP) -> sleep();
          case String _ when type.matches(PluginScripts.HTTP) ->
              throw new NotUnderstoodException("rundeck.why.http");
          default -> throw new NotUnderstoodException("rundeck.why.plugin", type);
        };
    return step.orElseThrow(() -> new NotUnderstoodException("rundeck.why.settings", type))
        .set("title", command.title())
        .comment(command.place());
  }

  private Optional<DraftStep> sleep() {
    Duration interval = JobLimits.duration(settings, "interval");
    if (interval.isZero() || !settings.peek("cycles").matches("[1-9]\\d{0,3}")) {
      return Optional.empty();
    }
    settings.skip("progress");
    Duration all = interval.multipliedBy(Integer.parseInt(settings.text("cycles")));
    return Optional.of(new DraftStep().set("wait", DurationText.write(all)));
  }

  /** A status of the job's own becomes the message. A failure holds the run, like any other. */
  private Optional<DraftStep> halt() {
    if (!command.isHalt() || scope.onHost()) {
      return Optional.empty();
    }
    settings.skip("halt");
    String status = DraftText.shown(settings.text("status"), 200);
    boolean fails = !settings.isOff("fail") || status.equalsIgnoreCase("failed");
    String message = status.isEmpty() ? job.draft().text("rundeck.halted") : status;
    return Optional.of(
        fails && !status.equalsIgnoreCase("succeeded")
            ? JobFailures.holdUnless("false", message)
            : new DraftStep().set("finish", DraftStep.map("outcome", "done", "message", message)));
  }

  /** Later steps read the value itself. What remains is that Rundeck refuses an empty one. */
  private Optional<DraftStep> export() {
    String name = settings.peek("group") + "." + settings.peek("export");
    if (!name.matches("(export|data|globals)\\.[\\w.-]+") || scope.onHost() || scope.isHandler()) {
      return Optional.empty();
    }
    return job.variables()
        .filled(command.exported(), scope)
        .filter(value -> !DraftText.namesSecret(name) && DraftText.masked(value).equals(value))
        .map(value -> {
          settings.skip("group", "export", "value");
          String expression = DraftText.expression(value);
          scope.produce(ContextReference.variable(name), "(" + expression + ")");
          return JobFailures.holdUnless(
              "(" + expression + ").trim() != ''", job.draft().text("rundeck.noValue", name));
        });
  }
}
