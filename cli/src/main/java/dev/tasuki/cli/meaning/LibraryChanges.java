package dev.tasuki.cli.meaning;

import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.plan.HighestRisk;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Compares all runbooks of two versions, on each target that has settings of its own. */
record LibraryChanges(Version before, Version after, Locale language) {
  List<MeaningChange> changes() {
    SortedSet<String> ids = new TreeSet<>(before.library().runbooks().keySet());
    ids.addAll(after.library().runbooks().keySet());
    List<MeaningChange> changes = new ArrayList<>();
    for (String id : ids) {
      Optional<CheckedRunbook> old = before.library().find(id);
      Optional<CheckedRunbook> now = after.library().find(id);
      changes.addAll(presence(id, old, now));
      now.ifPresent(runbook -> changes.addAll(onEachTarget(old, runbook)));
      if (old.isPresent() && now.isPresent()) {
        changes.addAll(standing(old.get(), now.get()));
      }
    }
    Set<String> replaced = new TreeSet<>(after.replacedIds());
    replaced.removeAll(before.replacedIds());
    for (String id : replaced) {
      changes.add(
          new MeaningChange(
              ChangeKind.RUNBOOK,
              id,
              "",
              List.of(),
              Text.of("meaning.runbook.replaces"),
              List.of()));
    }
    return changes;
  }

  private List<MeaningChange> presence(
      String id, Optional<CheckedRunbook> old, Optional<CheckedRunbook> now) {
    Findings findings = new Findings(id);
    if (now.isEmpty()) {
      findings.add(ChangeKind.RUNBOOK, "", Text.of("meaning.runbook.removed"));
    } else if (old.isEmpty()) {
      String risk = HighestRisk.of(now.get().pin()).word();
      findings.add(
          ChangeKind.RUNBOOK,
          "",
          before.library().unsound().containsKey(id)
              ? Text.of("meaning.runbook.repaired", risk)
              : Text.of("meaning.runbook.added", risk));
    } else if (isShipped(now.get()) && !isShipped(old.get())) {
      findings.add(ChangeKind.RUNBOOK, "", Text.of("meaning.runbook.shipped-again"));
    }
    return findings.changes();
  }

  /** A standing approval binds the digest, which even a new title changes. */
  private List<MeaningChange> standing(CheckedRunbook old, CheckedRunbook now) {
    String id = now.definition().id();
    List<String> targets =
        after.configuration().stream()
            .flatMap(it -> it.policy().standing().stream())
            .filter(rule -> rule.runbooks().contains(id))
            .flatMap(rule -> rule.targets().stream())
            .distinct()
            .filter(target -> !before.digest(old, target).equals(after.digest(now, target)))
            .toList();
    if (targets.isEmpty()) {
      return List.of();
    }
    List<String> places =
        targets.stream().filter(name -> !name.equals(Target.none().name())).toList();
    return List.of(
        new MeaningChange(
            ChangeKind.STANDING, id, "", places, Text.of("meaning.standing"), List.of()));
  }

  /** A change that only the settings of some targets bring names those targets. */
  private List<MeaningChange> onEachTarget(Optional<CheckedRunbook> old, CheckedRunbook now) {
    List<MeaningChange> everywhere = compare(old, now, Target.none());
    boolean varies =
        Stream.concat(old.stream(), Stream.of(now))
            .anyMatch(
                runbook -> runbook.variants().size() > 1 || !runbook.pin().variants().isEmpty());
    if (!varies) {
      return everywhere;
    }
    Map<MeaningChange, List<String>> targets = new LinkedHashMap<>();
    for (Target target : after.targets()) {
      Target was =
          before.targets().stream()
              .filter(it -> it.name().equals(target.name()) && it.kind().equals(target.kind()))
              .findFirst()
              .orElse(target);
      if (target.kind().equals(now.definition().target().word())) {
        compare(old.map(it -> it.on(was)), now.on(target), target).stream()
            .filter(change -> !everywhere.contains(change))
            .forEach(change ->
                targets.computeIfAbsent(change, _ -> new ArrayList<>()).add(target.name()));
      }
    }
    List<MeaningChange> all = new ArrayList<>(everywhere);
    targets.forEach((change, names) -> all.add(change.on(names)));
    return all;
  }

  private List<MeaningChange> compare(
      Optional<CheckedRunbook> old, CheckedRunbook now, Target target) {
    Findings findings = new Findings(now.definition().id());
    RunbookChanges changes = new RunbookChanges(target, findings);
    if (old.isEmpty()) {
      var _ =
          new DefinitionChanges("", findings)
              .compareTriggers(List.of(), now.definition().triggers());
      // The steps of a shipped runbook are not the work of this repository.
      if (!isShipped(now)) {
        changes.added(now);
      }
    } else if (!isSame(old.get(), now)) {
      changes.compare(old.get(), now);
    }
    SortedSet<String> rights = Rights.of(now, after.configuration(), language);
    old.ifPresent(it -> rights.removeAll(Rights.of(it, before.configuration(), language)));
    if (!rights.isEmpty()) {
      findings.add(
          ChangeKind.RIGHT,
          "",
          Text.of("meaning.rights"),
          DiffLines.changed("", List.of(), List.copyOf(rights)));
    }
    return findings.changes();
  }

  private static boolean isSame(CheckedRunbook old, CheckedRunbook now) {
    return old.pin().equals(now.pin())
        && old.pin("ja").equals(now.pin("ja"))
        && old.limits().equals(now.limits());
  }

  private static boolean isShipped(CheckedRunbook runbook) {
    return Library.isShipped(runbook.source().file());
  }
}
