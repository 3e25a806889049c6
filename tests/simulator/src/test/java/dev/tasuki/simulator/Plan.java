package dev.tasuki.simulator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.protocol.oneoff.OneOffRunbook;
import dev.tasuki.protocol.oneoff.Proposer;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.Slot;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.testrunner.simulation.Simulation;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The checked runbooks of a story. Each of {@code first}, {@code second} and {@code one_off} is
 * started once.
 */
final class Plan {
  private static final SourceText GUARD =
      new SourceText(
          "calm.yaml",
          """
          guard: calm
          title: All is calm
          steps:
            - { id: all, action: store.get, with: { host: monitor } }
            - { assert: steps.all.ready, message: It is not calm. }
          """);

  private static final SourceText DIAGNOSING_GUARD =
      new SourceText(
          "diagnosed.yaml",
          """
          guard: diagnosed
          title: The namespace can be diagnosed
          parameters:
            namespace: { type: name, description: Its namespace }
          steps:
            - id: latest
              action: kubernetes.diagnose
              with: { namespace: "${params.namespace}" }
              keep: { found: size(result.causes) }
              on-failure: continue
            - { assert: steps.latest.found.orValue(0) < 3, message: Too much fails. }
          """);

  final ObjectNode files;
  final List<Started> started = new ArrayList<>();
  final Optional<Started> oneOff;
  final List<String> errors = new ArrayList<>();
  private final Map<String, PlacedStep> byName = new HashMap<>();

  record Started(PinnedRunbook runbook, String digest) {}

  Plan(ObjectNode files) {
    this.files = files;
    List<SourceText> sources = new ArrayList<>(List.of(GUARD, DIAGNOSING_GUARD));
    files
        .propertyStream()
        .filter(file -> !OneOff.is(file.getKey()))
        .forEach(file -> sources.add(source(file.getKey(), (ObjectNode) file.getValue())));
    FilesChecker.Checked checked = FilesChecker.check(List.of(sources), SimulatedActions.CATALOGUE);
    checked.problems().stream()
        .filter(problem -> problem.severity() == Severity.ERROR)
        .forEach(problem -> errors.add(problem.message()));
    oneOff = Optional.ofNullable(files.get(OneOff.ID)).flatMap(this::proposed);
    for (String id : List.of("first", "second")) {
      if (errors.isEmpty() && files.has(id)) {
        PinnedRunbook runbook =
            Simulation.stored(Objects.requireNonNull(checked.runbooks().get(id)).pin());
        started.add(new Started(runbook, runbook.digest()));
        index(runbook.definition());
        runbook.runbooks().values().forEach(this::index);
      }
    }
  }

  private Optional<Started> proposed(JsonNode steps) {
    try {
      PinnedRunbook runbook =
          Simulation.stored(
              OneOffRunbook.of(
                      SimulatedWorker.ONE_OFF,
                      Proposer.of(Responders.REQUESTER),
                      Scene.target("prod"),
                      steps.toString(),
                      Locale.ENGLISH)
                  .pin(List.of()));
      index(runbook.definition());
      return Optional.of(new Started(runbook, runbook.digest()));
    } catch (RunbookException e) {
      errors.add(e.text().english());
      return Optional.empty();
    }
  }

  private static SourceText source(String id, ObjectNode body) {
    ObjectNode file = body.objectNode();
    if (id.equals("block")) {
      file.put("block", id);
    } else {
      file.put("runbook", id).put("category", "node").put("owner", "@sre").put("target", "cluster");
    }
    file.put("title", id);
    file.putObject("parameters").putObject("host").put("type", "string").put("default", "a");
    return new SourceText(id + ".yaml", file.setAll(body).toString());
  }

  private void index(RunbookDefinition runbook) {
    Outline.of(runbook).placedSteps().forEach(step -> byName.put(step.step().name(), step));
  }

  /** The step as it is written. For an action's own undo, that is its change. */
  PlacedStep written(StepId step) {
    StepId named = step.name().equals("undo") ? step.undoes().orElseThrow() : step;
    return Objects.requireNonNull(byName.get(named.name()), step::toString);
  }

  /** Whether it belongs to an undo or a {@code finally}. */
  boolean isCleanup(StepId step) {
    return step.undoes().isPresent() || written(step).unwinding();
  }

  /** Whether the step is the other one, or stands in its body. */
  boolean isWithin(StepId step, StepId outer) {
    return step.run().equals(outer.run())
        && step.path().startsWith(outer.scope())
        && step.undoes().equals(outer.undoes())
        && written(step).within(written(outer));
  }

  /** The changes among these steps that must succeed whatever happens. */
  static List<Step.Action> requiredChanges(List<PlacedStep> steps) {
    List<Step.Action> changes = new ArrayList<>();
    for (PlacedStep placed : steps) {
      if (placed.mayNotRun() || placed.step() instanceof Step.Choose) {
        continue;
      }
      if (placed.step() instanceof Step.Action action
          && SimulatedActions.changes(action.action())) {
        changes.add(action);
      }
      changes.addAll(requiredChanges(placed.inside(Slot.Kind.BODY)));
    }
    return changes;
  }
}
