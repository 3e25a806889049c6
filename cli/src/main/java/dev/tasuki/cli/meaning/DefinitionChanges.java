package dev.tasuki.cli.meaning;

import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Schedule;
import dev.tasuki.runbook.definition.Trigger;
import dev.tasuki.runbook.definition.TriggerStart;
import dev.tasuki.runbook.format.Differences;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import java.util.List;
import java.util.Map;

/**
 * Compares what a runbook says outside its steps.
 *
 * @param path the id of a child runbook; empty for the runbook itself
 */
record DefinitionChanges(String path, Findings findings) {
  void compare(RunbookDefinition old, RunbookDefinition now) {
    if (old.target() != now.target()) {
      findings.add(
          ChangeKind.TARGET,
          path,
          Text.of("meaning.target.changed", old.target().word(), now.target().word()));
      findings.explain(old, "target");
    }
    if (!old.owner().equals(now.owner())) {
      findings.add(
          ChangeKind.TARGET, path, Text.of("meaning.owner.changed", owner(old), owner(now)));
      findings.explain(old, "owner");
    }
    if (!now.premise().containsAll(old.premise())) {
      findings.add(
          ChangeKind.SAFEGUARD,
          path,
          Text.of("meaning.premise.removed"),
          DiffLines.changed("", premises(old), premises(now)));
      findings.explain(old, "premise");
    }
    if (now.maxDuration().compareTo(old.maxDuration()) > 0) {
      findings.add(
          ChangeKind.BOUND,
          path,
          Text.of(
              "meaning.limit.changed",
              "max-duration",
              DurationText.write(old.maxDuration()),
              DurationText.write(now.maxDuration())));
      findings.explain(old, "maxDuration");
    }
    new ParameterChanges(path, findings).compare(old, old.parameters(), now.parameters());
    // The triggers of a child runbook do not start its caller.
    if (!path.isEmpty() || compareTriggers(old.triggers(), now.triggers())) {
      findings.explain(old, "triggers");
    }
    remainder(old, now);
  }

  private static String owner(RunbookDefinition runbook) {
    return runbook.owner().isEmpty() ? "-" : runbook.owner();
  }

  /** Returns whether the entry, which lists all changed triggers, was added. */
  boolean compareTriggers(List<Trigger> old, List<Trigger> now) {
    boolean executes =
        now.stream()
            .filter(trigger -> trigger.start() == TriggerStart.EXECUTE && !old.contains(trigger))
            .anyMatch(trigger -> trigger.schedule().filter(Schedule::paused).isEmpty());
    if (executes) {
      findings.add(
          ChangeKind.TRIGGER,
          path,
          Text.of("meaning.trigger.executes"),
          DiffLines.changed(
              "",
              old.stream().map(DefinitionChanges::shown).toList(),
              now.stream().map(DefinitionChanges::shown).toList()));
    }
    return executes;
  }

  /** Of a runbook or a guard. */
  void remainder(Object old, Object now) {
    List<String> lines =
        findings.unexplained(old, Differences.betweenTrees(Trees.own(old), Trees.own(now)));
    if (!lines.isEmpty()) {
      findings.add(ChangeKind.CHANGED, path, Text.of("meaning.changed"), lines);
    }
  }

  private static String shown(Trigger trigger) {
    Map<String, Object> keys = Json.tree(trigger);
    keys.remove("start");
    return trigger.start().word() + " on " + Json.write(keys);
  }

  private static List<String> premises(RunbookDefinition definition) {
    return definition.premise().stream()
        .map(use -> use.guard() + " " + Json.write(use.with()))
        .toList();
  }
}
