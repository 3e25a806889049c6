package dev.tasuki.simulator;

import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Rerun;
import dev.tasuki.runs.view.parts.ChangeTry;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A new run on the unfinished items of an ended one, and what the targets may see of it. */
record SimulatedRerun(SimulatedTemporal temporal, String first, Rerun failed) {
  private static final String PREFIX = "again-";
  private static final Pattern INDEX = Pattern.compile("\\.(\\d+)(?=/)");

  /**
   * A step inside a loop, as both runs know it. Its path differs, because items are left out.
   *
   * @param loop the path of the outermost loop
   * @param items the values of the items around it, the outermost first
   */
  private record ItemStep(String loop, List<Object> items, String name) {
    String key() {
      return Rerun.key(items.getFirst());
    }
  }

  /** The first run, if this is the id of its rerun. */
  static String original(String run) {
    return run.startsWith(PREFIX) ? run.substring(PREFIX.length()) : run;
  }

  /** Starts it if the run has failed items, and the story has this command. */
  static Optional<SimulatedRerun> start(SimulatedTemporal temporal, Plan.Started runbook) {
    Scene scene = temporal.scene;
    String id = runbook.runbook().definition().id();
    SimulatedExecution run = temporal.latest(id);
    Rerun failed = run.interpreter().failedItems();
    if (run.wasTerminated()
        || failed.items().isEmpty()
        || scene.choices.at(id + " has ended", 0.7, List.of(Command.RERUN_FAILED)).isEmpty()) {
      return Optional.empty();
    }
    scene.occurred(Command.RERUN_FAILED, id);
    scene.start(
        PREFIX + id,
        runbook,
        Responders.REQUESTER,
        Optional.of(new Occasion("", false).limitedTo(failed)));
    return Optional.of(new SimulatedRerun(temporal, id, failed));
  }

  void check() {
    Set<ItemStep> repeated = effectsOf(PREFIX + first).collect(Collectors.toSet());
    Set<String> unknown =
        temporal.latest(first).interpreter().view().changes().stream()
            .filter(it -> it.outcome().equals(ChangeTry.UNKNOWN))
            .map(it -> new StepId(first, it.path()))
            .filter(it -> !temporal.scene.statements.retriedInDoubt.contains(it))
            .flatMap(it -> inItem(it).stream())
            .map(ItemStep::key)
            .collect(Collectors.toSet());
    for (ItemStep step : repeated) {
      Invariant.KNOWS_FIRST.require(
          !unknown.contains(step.key()), "an item with an unknown outcome was run again", step);
      Invariant.ONCE.require(
          failed.items().contains(step.key())
              || !failed.loops().containsKey(first + " " + step.loop),
          "an item that had not failed was run again",
          step);
    }
    List<ItemStep> twice =
        effectsOf(first)
            .filter(it -> repeated.contains(it) && failed.items().contains(it.key()))
            .distinct()
            .toList();
    // A run that was set back may have forgotten changes, and then warns of that.
    Invariant.LIST_IS_TRUE.require(
        twice.size() <= failed.ranCount() || temporal.scene.wasSetBack(),
        "a new run repeats more than it has announced",
        twice);
  }

  private Stream<ItemStep> effectsOf(String run) {
    return temporal.scene.targets.effects.stream()
        .filter(it -> !it.disowned)
        .map(Effect::step)
        .filter(it -> it.run().equals(run) && !temporal.scene.plan.isCleanup(it))
        .flatMap(it -> inItem(it).stream());
  }

  private Optional<ItemStep> inItem(StepId step) {
    List<String> loops = new ArrayList<>();
    List<Object> items = new ArrayList<>();
    for (Matcher index = INDEX.matcher(step.path()); index.find(); ) {
      String loop = step.path().substring(0, index.start());
      StepMemory memory = temporal.latest(step.run()).interpreter().memory().steps().get(loop);
      if (memory != null && memory.loop.items().isPresent()) {
        loops.add(loop);
        items.add(memory.loop.items().get().get(Integer.parseInt(index.group(1))));
      }
    }
    return loops.stream().findFirst().map(loop -> new ItemStep(loop, items, step.name()));
  }
}
