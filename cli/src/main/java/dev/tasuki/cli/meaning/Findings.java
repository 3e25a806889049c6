package dev.tasuki.cli.meaning;

import dev.tasuki.runbook.format.Differences;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the changes of one runbook, and remembers which differences they account for. */
final class Findings {
  private final String runbook;
  private final Set<MeaningChange> changes = new LinkedHashSet<>();
  private final IdentityHashMap<Object, List<String>> explained = new IdentityHashMap<>();

  Findings(String runbook) {
    this.runbook = runbook;
  }

  void add(ChangeKind kind, String step, Text message) {
    add(kind, step, message, List.of());
  }

  void add(ChangeKind kind, String step, Text message, List<String> details) {
    changes.add(new MeaningChange(kind, runbook, step, List.of(), message, details));
  }

  /** Notes that an entry shows what happened to this key of a step or definition of the base. */
  void explain(Object owner, String key) {
    explained.computeIfAbsent(owner, _ -> new ArrayList<>()).add(key);
  }

  /** The lines of those differences that no entry shows yet. */
  List<String> unexplained(Object owner, List<Differences.Difference> differences) {
    List<String> keys = explained.getOrDefault(owner, List.of());
    return differences.stream()
        .filter(one -> keys.stream().noneMatch(key -> isAt(one.path(), key)))
        .map(DiffLines::of)
        .toList();
  }

  private static boolean isAt(String path, String key) {
    return path.equals(key) || path.startsWith(key + ".") || path.startsWith(key + "/");
  }

  List<MeaningChange> changes() {
    return List.copyOf(changes);
  }
}
