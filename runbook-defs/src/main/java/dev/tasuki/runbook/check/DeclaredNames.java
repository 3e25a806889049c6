package dev.tasuki.runbook.check;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Steps and variables by name. A block is a frame: its names are its own, and may also stand around
 * it.
 */
public final class DeclaredNames {
  private record Named(PlacedStep placed, Optional<PlacedStep> frame) {}

  private final Map<String, List<Named>> steps = new TreeMap<>();
  private final Map<String, List<Named>> variables = new TreeMap<>();

  public DeclaredNames(Outline outline) {
    for (PlacedStep placed : outline.placedSteps()) {
      Named named = new Named(placed, Outline.block(placed));
      if (placed.step().head().named()) {
        steps.computeIfAbsent(placed.step().name(), name -> new ArrayList<>()).add(named);
      }
      if (placed.step() instanceof Step.Set set) {
        set.values()
            .keySet()
            .forEach(name -> variables.computeIfAbsent(name, n -> new ArrayList<>()).add(named));
      }
    }
  }

  public static boolean isFrame(PlacedStep placed) {
    return placed.step() instanceof Step.Block;
  }

  /** The step of this id in this frame; empty for that of the file itself. */
  public Optional<PlacedStep> step(String id, Optional<PlacedStep> frame) {
    return find(steps, id, frame);
  }

  /** The step that sets this variable. */
  public Optional<PlacedStep> variable(String name, Optional<PlacedStep> frame) {
    return find(variables, name, frame);
  }

  private static Optional<PlacedStep> find(
      Map<String, List<Named>> all, String name, Optional<PlacedStep> frame) {
    return all.getOrDefault(name, List.of()).stream()
        .filter(named -> named.frame().equals(frame))
        .map(Named::placed)
        .findFirst();
  }

  public List<String> stepsOf(Optional<PlacedStep> frame) {
    return of(steps, frame).toList();
  }

  public List<String> variablesOf(Optional<PlacedStep> frame) {
    return of(variables, frame).toList();
  }

  private static Stream<String> of(Map<String, List<Named>> all, Optional<PlacedStep> frame) {
    return all.entrySet().stream()
        .filter(entry -> entry.getValue().stream().anyMatch(one -> one.frame().equals(frame)))
        .map(Map.Entry::getKey);
  }
}
