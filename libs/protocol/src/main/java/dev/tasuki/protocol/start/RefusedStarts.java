package dev.tasuki.protocol.start;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Trigger;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runbook.trigger.TriggerMatcher;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds out ahead of time which starts of a runbook {@link StartRules} would refuse. */
public final class RefusedStarts {
  private final StartRules rules;
  private final CheckedRunbook runbook;
  private final TargetKind kind;
  private final List<Target> targets;

  public RefusedStarts(TasukiConfiguration configuration, CheckedRunbook runbook) {
    this.rules = new StartRules(configuration);
    this.runbook = runbook;
    this.kind = runbook.definition().target();
    this.targets =
        kind == TargetKind.NONE
            ? List.of(Target.none())
            : new TargetLookup(configuration)
                .all().stream().filter(target -> target.kind().equals(kind.word())).toList();
  }

  /** Whether tasuki.yml has a target of the kind that the runbook needs. */
  public boolean hasTarget() {
    return !targets.isEmpty();
  }

  /** An error if the runbook can be executed on no target, or else one for each dead schedule. */
  public List<Problem> problems(Instant now) {
    if (targets.isEmpty()) {
      return List.of(
          error(RunbookError.TARGET_UNCONFIGURED, Text.of("accepted.no-target", kind.text())));
    }
    List<RunbookException> refusals =
        targets.stream().flatMap(target -> executionOn(target).stream()).toList();
    if (refusals.size() == targets.size()) {
      RunbookException first = refusals.getFirst();
      return List.of(error(first.error(), Text.of("accepted.not-started", first.text())));
    }
    List<Problem> problems = new ArrayList<>();
    for (CheckedRunbook variant : runbook.variants()) {
      for (Trigger trigger : variant.definition().triggers()) {
        if (trigger.schedule().isPresent()) {
          String cron = trigger.schedule().get().cron();
          refusal(() -> checkSchedule(variant, trigger, now))
              .map(why -> error(why.error(), Text.of("accepted.not-scheduled", cron, why.text())))
              .ifPresent(problems::add);
        }
      }
    }
    return problems.stream().distinct().toList();
  }

  private Optional<RunbookException> executionOn(Target target) {
    return refusal(() -> rules.checkSystems(runbook.on(target).pin(), target, Mode.EXECUTE));
  }

  private void checkSchedule(CheckedRunbook variant, Trigger trigger, Instant now) {
    StartRules.checkComes(trigger.schedule().orElseThrow(), now);
    RunbookDefinition definition = variant.definition();
    Optional<TriggerMatcher.Match> match = TriggerMatcher.scheduled(definition, trigger);
    if (match.isEmpty()) {
      return;
    }
    Target target = named(match.get().targetName());
    if (runbook.on(target).scope().equals(variant.scope())) {
      rules.checkScheduled(variant.pin(), target, trigger.start());
      ParameterValues.Checked values = ParameterValues.check(definition, match.get().parameters());
      if (!values.ok()) {
        throw new RunbookException(
            RunbookError.PARAMETER_INVALID, values.complaints().getFirst().whole());
      }
    }
  }

  private Target named(String name) {
    List<String> names = targets.stream().map(Target::name).toList();
    if (!names.contains(name)) {
      throw new RunbookException(
          RunbookError.PARAMETER_INVALID,
          Text.of(
              "target.not-configured",
              kind == TargetKind.CLUSTER
                  ? Text.of("target.kind-cluster")
                  : Text.of("target.kind-account"),
              name,
              String.join(", ", names)));
    }
    return targets.get(names.indexOf(name));
  }

  private static Optional<RunbookException> refusal(Runnable rule) {
    try {
      rule.run();
      return Optional.empty();
    } catch (RunbookException refused) {
      return Optional.of(refused);
    }
  }

  private Problem error(RunbookError code, Text why) {
    return Problem.error(code, Place.ofFile(runbook.source().file()), why);
  }
}
