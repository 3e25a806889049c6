package dev.tasuki.starter.standing;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.script.ScriptCode;
import dev.tasuki.runbook.definition.Schedule;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Trigger;
import dev.tasuki.runbook.definition.TriggerStart;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.script.WrittenScript;
import dev.tasuki.runbook.trigger.TriggerMatcher;
import dev.tasuki.runs.standing.StandingTerms;
import dev.tasuki.runs.start.Target;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The action steps of a runbook, its children and their guards, as a standing approval sees them.
 */
record GatedSteps(PinnedRunbook runbook, Target target) {
  List<PlacedStep> actions() {
    return all().filter(placed -> placed.step() instanceof Step.Action).toList();
  }

  /** Whether a step has a gate or a form. */
  boolean mayAsk() {
    return all().anyMatch(it -> it.step().gate().isPresent() || it.step() instanceof Step.Ask);
  }

  /** Whether it has a form, or a gated change that a standing approval of this risk leaves out. */
  boolean mayAskBeyond(Risk most) {
    return all().anyMatch(it -> it.step() instanceof Step.Ask)
        || gated().stream().anyMatch(it -> !most.atLeast(risk(it)));
  }

  private Stream<PlacedStep> all() {
    return Stream.concat(
            Stream.of(runbook),
            runbook.runbooks().keySet().stream().map(id -> runbook.child(id, target)))
        .flatMap(pinned ->
            Stream.concat(
                Stream.of(Outline.of(pinned.definition())),
                pinned.guards().values().stream().map(Outline::of)))
        .flatMap(outline -> outline.placedSteps().stream());
  }

  /** The changes and scripts under gates, with their undo and {@code finally} steps. */
  List<PlacedStep> gated() {
    return actions().stream()
        .filter(
            it -> it.gated().isPresent() && (facts(it).risk().changes() || code(it).isPresent()))
        .toList();
  }

  Stream<Trigger> executing() {
    return runbook.definition().triggers().stream()
        .filter(it -> it.start() == TriggerStart.EXECUTE);
  }

  /** The parameters of each schedule that executes the runbook on the target. */
  List<SortedMap<String, Object>> scheduledValues() {
    return executing().flatMap(this::scheduledValues).toList();
  }

  /** The times of those schedules whose parameters are allowed. */
  List<Schedule> schedules(Predicate<SortedMap<String, Object>> allowed) {
    return executing()
        .filter(it -> scheduledValues(it).anyMatch(allowed))
        .flatMap(it -> it.schedule().stream())
        .toList();
  }

  private Stream<SortedMap<String, Object>> scheduledValues(Trigger trigger) {
    return trigger.schedule().stream()
        .flatMap(_ -> TriggerMatcher.scheduled(runbook.definition(), trigger).stream())
        .filter(it -> !target.isPlace() || it.targetName().equals(target.name()))
        .map(it -> ParameterValues.check(runbook.definition(), it.parameters()).valid());
  }

  static Step.Action action(PlacedStep placed) {
    return (Step.Action) placed.step();
  }

  static Optional<ScriptCode> code(PlacedStep placed) {
    return WrittenScript.of(action(placed).action(), action(placed).with());
  }

  ActionFacts facts(PlacedStep placed) {
    return runbook.facts(action(placed).action(), action(placed).with());
  }

  /** As at a gate, a script that only reads counts as reversible. */
  Risk risk(PlacedStep placed) {
    return Stream.concat(Stream.of(facts(placed).risk()), action(placed).risk().stream())
        .reduce(Risk.REVERSIBLE, (one, other) -> one.atLeast(other) ? one : other);
  }

  List<StandingTerms.GateKind> kindsUpTo(Risk most) {
    return gated().stream()
        .filter(it -> !it.unwinding() && most.atLeast(risk(it)))
        .map(it ->
            new StandingTerms.GateKind(
                risk(it), it.gated().orElseThrow().step().gate().orElseThrow().approvers()))
        .distinct()
        .toList();
  }

  /** The names for {@link StandingTerms#bindings}. A plug-in's read can decide what is changed. */
  List<String> bindings() {
    return Stream.of(
            Stream.of("target " + target.name()).filter(_ -> target.isPlace()),
            Stream.of("access " + target.name()).filter(_ -> target.kind().equals("cluster")),
            actions().stream()
                .filter(it -> code(it).isPresent())
                .map(it -> "runner " + action(it).with().get("runner")),
            runbook.actions().values().stream()
                .filter(it -> it.declared().isPresent())
                .map(it -> "action " + it.name()))
        .flatMap(names -> names)
        .distinct()
        .toList();
  }
}
