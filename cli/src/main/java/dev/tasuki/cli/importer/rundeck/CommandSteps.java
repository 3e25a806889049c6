package dev.tasuki.cli.importer.rundeck;

import dev.tasuki.runbook.draft.Draft;
import dev.tasuki.runbook.draft.DraftOrigin;
import dev.tasuki.runbook.draft.DraftScript;
import dev.tasuki.runbook.draft.DraftStep;
import dev.tasuki.runbook.draft.DraftText;
import dev.tasuki.runbook.draft.NotUnderstoodException;
import dev.tasuki.runbook.draft.command.SingleCommand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Drafts the steps for one command: a typed action, a script, a child run or a manual task. */
final class CommandSteps {
  private final Job job;
  private final Draft draft;
  private final JobLimits limits;
  private final JobReferences references;
  private boolean hasScripts;

  /**
   * The steps of a command.
   *
   * @param status the expression of its exit code, if a failure does not fail its step
   */
  record Drafted(List<DraftStep> steps, Optional<String> status, boolean byHand) {
    Drafted(List<DraftStep> steps, Optional<String> status) {
      this(steps, status, false);
    }
  }

  CommandSteps(Job job, JobLimits limits, JobReferences references) {
    this.job = job;
    this.limits = limits;
    this.references = references;
    draft = job.draft();
  }

  /** Whether there are scripts, which have no gate of their own. */
  boolean hasScripts() {
    return hasScripts;
  }

  /**
   * Drafts a command.
   *
   * @param tolerated whether the job goes on if it fails
   * @param wanted the variables that later commands name
   */
  Drafted of(JobCommand command, StepScope scope, boolean tolerated, Set<String> wanted) {
    DraftOrigin origin =
        new DraftOrigin(draft.nextOrigin(), command.place(), command.title(), "", "");
    try {
      if (command.isReference()) {
        return new Drafted(references.steps(command, origin, scope), Optional.empty());
      }
      if (!command.isLine() && !command.isScript()) {
        DraftStep step = new ControlSteps(job, command, scope).step();
        return new Drafted(List.of(step), Optional.empty());
      }
      // The HTTP plug-in reformats a response, so its log filters expect other lines than curl's.
      Map<String, List<JobFields>> captured =
          command.isHttp() ? Map.of() : captured(command, wanted);
      boolean plain = captured.isEmpty() && !command.fields().has("errorhandler");
      Optional<List<DraftStep>> typed =
          plain && command.isLine() && !scope.onHost() ? typed(command, scope) : Optional.empty();
      return typed.isPresent()
          ? new Drafted(typed.get(), Optional.empty())
          : script(command, origin, scope, tolerated, captured);
    } catch (NotUnderstoodException why) {
      String where = scope.onHost() ? DraftText.of(StepScope.HOST) + ":\n" : "";
      DraftOrigin task =
          new DraftOrigin(
              origin.number(),
              origin.place(),
              origin.title(),
              command.written(),
              where + command.written());
      return new Drafted(
          draft.byHand(task, draft.reason(why), true, Map.of()), Optional.empty(), true);
    }
  }

  private Optional<List<DraftStep>> typed(JobCommand command, StepScope scope) {
    int number = draft.nextOrigin();
    return job.variables()
        .filled(command.line(), scope)
        .map(
            line -> new DraftOrigin(number, command.place(), command.title(), command.line(), line))
        .flatMap(origin -> SingleCommand.steps(draft, origin));
  }

  private Drafted script(
      JobCommand command,
      DraftOrigin origin,
      StepScope scope,
      boolean tolerated,
      Map<String, List<JobFields>> captured) {
    draft.requireAccepted(origin);
    DraftScript script = new DraftScript(draft, command.id());
    // Any program that a command starts may read any option.
    Set<String> options = command.isHttp() ? Set.of() : job.variables().options.keySet();
    Stream.concat(command.variables().stream(), options.stream())
        .forEach(variable -> script.env(variable, job.variables().value(variable, scope)));
    ScriptWrapper wrapper = new ScriptWrapper(tolerated, limits.retry());
    Optional<String> status =
        tolerated ? DraftText.whole(script.output(ScriptWrapper.STATUS, "int")) : Optional.empty();
    Map<String, String> produced = new HashMap<>();
    captured.forEach((variable, filters) -> {
      String key = variable.substring("RD_DATA_".length()).toLowerCase(Locale.ROOT);
      String output = "data_" + key;
      wrapper.capture(
          output, key, filters.stream().flatMap(one -> DataCapture.of(one).stream()).toList());
      produced.put(variable, DraftText.whole(script.output(output, "string")).orElseThrow());
    });
    JobScript text = new JobScript(job, command.body(), script, wrapper, command.place());
    DraftStep step = command.isLine() ? text.line(command.line()) : text.script();
    if (scope.onHost() && !command.isLocal()) {
      step.input("runner", scope.runner()).input("host", DraftText.of(StepScope.HOST));
    }
    limits.ofScript().ifPresent(timeout -> step.set("timeout", timeout));
    List<DraftStep> steps = draft.actions(origin, List.of(step));
    step.remove("gate");
    hasScripts = true;
    produced.forEach(scope::produce);
    captured.values().forEach(filters -> filters.forEach(DataCapture::markRead));
    return new Drafted(steps, status);
  }

  /** For each wanted variable, the log filters of the command and of the job that may give it. */
  private Map<String, List<JobFields>> captured(JobCommand command, Set<String> wanted) {
    List<JobFields> filters = new ArrayList<>(command.fields().fields("plugins").list("LogFilter"));
    filters.addAll(job.fields().fields("sequence").fields("pluginConfig").list("LogFilter"));
    Map<String, List<JobFields>> captured = new TreeMap<>();
    for (String variable : wanted) {
      List<JobFields> giving =
          filters.stream()
              .filter(one -> DataCapture.of(one).filter(data -> data.mayGive(variable)).isPresent())
              .toList();
      if (variable.startsWith("RD_DATA_") && !giving.isEmpty()) {
        captured.put(variable, giving);
      }
    }
    return captured;
  }
}
