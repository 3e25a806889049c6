package dev.tasuki.protocol.plan;

import dev.tasuki.catalogue.script.ScriptRules;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.Slot;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.plan.KnownText;
import dev.tasuki.runbook.script.WrittenScript;
import dev.tasuki.runs.view.asked.ShownScript;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** The scripts that a runbook may run: also those that read, undo, or belong to a guard. */
public final class PlannedScripts {
  private PlannedScripts() {}

  public static List<ShownScript> of(PinnedRunbook runbook, KnownText known) {
    List<ShownScript> scripts = new ArrayList<>();
    for (PlacedStep placed : Outline.of(runbook.definition()).placedSteps()) {
      if (placed.step() instanceof Step.Action step && ScriptRules.applyTo(step.action())) {
        scripts.add(
            new ShownScript(
                title(placed, known),
                step.action(),
                WrittenScript.shown(step.with(), known.at(placed)::exactly),
                new TreeMap<>()));
      }
    }
    runbook.guards().values().forEach(guard -> addOfGuard(guard.title(), guard.steps(), scripts));
    return scripts;
  }

  private static String title(PlacedStep placed, KnownText known) {
    for (PlacedStep around : placed.outwards()) {
      if (around.slot().kind() == Slot.Kind.UNDO) {
        return Text.of("asked.cleanup.undo", title(around.around().orElseThrow(), known))
            .in(known.language());
      }
    }
    return placed.step().head().title().map(known.at(placed)::of).orElse(placed.step().name());
  }

  private static void addOfGuard(String title, List<Step> steps, List<ShownScript> scripts) {
    for (Step step : steps) {
      if (step instanceof Step.Action call && ScriptRules.applyTo(call.action())) {
        scripts.add(
            new ShownScript(
                title,
                call.action(),
                WrittenScript.shown(call.with(), _ -> Optional.empty()),
                new TreeMap<>()));
      }
      addOfGuard(title, step.children(), scripts);
    }
  }
}
