package dev.tasuki.runbook.runner;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.script.ListHosts;
import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.RunnerSecret;
import dev.tasuki.runbook.definition.ChildMode;
import dev.tasuki.runbook.definition.GuardUse;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.start.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the calls of runners in a runbook, with its blocks, probes, guards and child runbooks. */
public final class RunnerCalls {
  private final Function<String, Optional<Outline>> guards;
  private final Map<String, RunbookDefinition> children;
  private final List<Target> configured;
  private final List<RunnerCall> calls = new ArrayList<>();

  /** How a file was reached. No approval covers the steps of a guard. */
  private record Way(List<PlacedStep> path, List<String> runbooks, boolean inGuard) {
    List<PlacedStep> to(PlacedStep placed) {
      return Stream.concat(path.stream(), Stream.of(placed)).toList();
    }
  }

  private RunnerCalls(
      Function<String, Optional<Outline>> guards,
      Map<String, RunbookDefinition> children,
      List<Target> configured) {
    this.guards = guards;
    this.children = children;
    this.configured = configured;
  }

  /**
   * Finds the calls of a runbook that is being checked, which may start on any configured target.
   */
  public static List<RunnerCall> of(
      RunbookDefinition runbook,
      Map<String, RunbookDefinition> guards,
      Map<String, RunbookDefinition> children,
      List<Target> configured) {
    RunnerCalls found =
        new RunnerCalls(
            id -> Optional.ofNullable(guards.get(id)).map(Outline::of), children, configured);
    return found.from(runbook, found.targetsFor(runbook));
  }

  /** Finds the calls of a run on this target, or else on any configured one. */
  public static List<RunnerCall> of(
      PinnedRunbook runbook, Optional<Target> target, List<Target> configured) {
    if (runbook.actions().keySet().stream().noneMatch(RunnerCalls::usesRunner)) {
      return List.of();
    }
    RunnerCalls found =
        new RunnerCalls(
            id -> Optional.ofNullable(runbook.guards().get(id)).map(Outline::of),
            runbook.runbooks(),
            configured);
    return found.from(
        runbook.definition(),
        target.map(List::of).orElseGet(() -> found.targetsFor(runbook.definition())));
  }

  /** Finds the calls without regard to their targets. */
  public static List<RunnerCall> of(PinnedRunbook runbook) {
    return of(runbook, Optional.empty(), List.of());
  }

  /**
   * Each runner with each reference that the run's scripts may get from it: those that their steps
   * name, and the values of its secret parameters.
   */
  public static List<Map.Entry<String, String>> secrets(
      PinnedRunbook runbook, Map<String, Object> parameters) {
    return of(runbook).stream()
        .flatMap(call ->
            Stream.<Object>concat(
                    call.with().get("secrets") instanceof Map<?, ?> named
                        ? named.values().stream()
                        : Stream.empty(),
                    parameters.values().stream())
                .map(Object::toString)
                .filter(value -> value.startsWith(RunnerSecret.PREFIX))
                .map(reference -> Map.entry(call.runner(), reference)))
        .distinct()
        .toList();
  }

  /** The declared runners that a runbook calls, and that list it. */
  public static List<Runner> runnersOf(PinnedRunbook runbook, Map<String, Runner> declared) {
    return of(runbook).stream()
        .flatMap(call ->
            Stream.ofNullable(declared.get(call.runner()))
                .filter(runner -> runner.runbooks().containsAll(call.runbooks())))
        .distinct()
        .toList();
  }

  private static boolean usesRunner(String action) {
    return ScriptRules.applyTo(action) || action.equals(ListHosts.NAME);
  }

  private List<RunnerCall> from(RunbookDefinition runbook, List<Target> targets) {
    runbook(runbook, new Way(List.of(), List.of(runbook.id()), false), targets);
    return List.copyOf(calls);
  }

  private List<Target> targetsFor(RunbookDefinition runbook) {
    return runbook.target() == TargetKind.NONE
        ? List.of(Target.none())
        : configured.stream().filter(one -> one.kind().equals(runbook.target().word())).toList();
  }

  private void runbook(RunbookDefinition runbook, Way way, List<Target> targets) {
    PlacedStep whole = Outline.of(runbook).whole();
    runbook.premise().forEach(use -> guard(use, whole, way, targets));
    visit(whole, way, targets);
  }

  private void guard(GuardUse use, PlacedStep at, Way way, List<Target> targets) {
    guards
        .apply(use.guard())
        .ifPresent(
            guard -> visit(guard.whole(), new Way(way.to(at), way.runbooks(), true), targets));
  }

  private void visit(PlacedStep placed, Way way, List<Target> around) {
    Step step = placed.step();
    // Files that are still being checked may call each other in a circle.
    if (way.path().stream().anyMatch(earlier -> earlier.step().equals(step))) {
      return;
    }
    List<Target> targets = targetsOf(placed, around);
    // A guard runs on the target of each change that it covers.
    step.cover()
        .guards()
        .forEach(use -> guard(use, placed, way, hasOtherTargets(placed) ? List.of() : targets));
    if (step instanceof Step.Action action) {
      boolean gated = !way.inGuard() && placed.gated().isPresent();
      add(
          new RunnerCall(
              action.action(), action.with(), way.to(placed), way.runbooks(), targets, gated));
      action
          .probe()
          .ifPresent(probe ->
              add(
                  new RunnerCall(
                      probe.action(),
                      probe.with(),
                      way.to(placed),
                      way.runbooks(),
                      targets,
                      false)));
    } else if (step instanceof Step.Run run) {
      child(run, placed, way, targets);
    }
    placed.inside().forEach(inner -> visit(inner, way, targets));
  }

  private void child(Step.Run run, PlacedStep placed, Way way, List<Target> around) {
    RunbookDefinition child = children.get(run.runbook().text());
    ChildMode mode = run.mode().orElse(ChildMode.EXECUTE);
    // A proposed runbook is started by a user, as a run of its own.
    if (child == null || mode == ChildMode.PROPOSE) {
      return;
    }
    List<String> runbooks = Stream.of(way.runbooks().getFirst(), child.id()).distinct().toList();
    int first = calls.size();
    runbook(
        child,
        new Way(way.to(placed), runbooks, false),
        around.stream().filter(targetsFor(child)::contains).toList());
    if (mode == ChildMode.DIAGNOSE) {
      calls
          .subList(first, calls.size())
          .removeIf(call -> !isInDiagnosis(call, way.path().size() + 1));
    }
  }

  /** A diagnosis ends at a gate. It gets past one only if the gated step is skipped. */
  private static boolean isInDiagnosis(RunnerCall call, int depth) {
    return call.path().stream()
        .skip(depth)
        .noneMatch(placed -> placed.gated().isPresent() || placed.unwinding());
  }

  private List<Target> targetsOf(PlacedStep placed, List<Target> around) {
    Optional<Template> named = placed.step().cover().target();
    if (named.isPresent()) {
      return configured.stream().filter(one -> one.name().equals(named.get().text())).toList();
    }
    // A condition may be there to choose a runner by the target.
    boolean conditional =
        placed.step().head().when().isPresent() || placed.step() instanceof Step.Choose;
    return conditional && around.stream().allMatch(Target::isPlace) ? List.of() : around;
  }

  private static boolean hasOtherTargets(PlacedStep placed) {
    return placed.inside().stream()
        .anyMatch(inner -> inner.step().cover().target().isPresent() || hasOtherTargets(inner));
  }

  private void add(RunnerCall call) {
    if (usesRunner(call.action()) && !call.runner().isEmpty()) {
      calls.add(call);
    }
  }
}
