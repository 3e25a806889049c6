package dev.tasuki.cli.meaning;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import dev.tasuki.runbook.format.Differences;
import java.util.List;
import java.util.stream.Stream;

/** The details of an entry, in the form of a diff. */
final class DiffLines {
  private static final int CONTEXT = 2;

  private DiffLines() {}

  /** The items that only one of the lists has. */
  static List<String> changed(String label, List<String> before, List<String> after) {
    return Stream.concat(
            before.stream().filter(item -> !after.contains(item)).map(item -> "- " + label + item),
            after.stream().filter(item -> !before.contains(item)).map(item -> "+ " + label + item))
        .toList();
  }

  /** A unified diff without the names of files. */
  static List<String> ofTexts(String before, String after) {
    List<String> from = before.lines().toList();
    return UnifiedDiffUtils.generateUnifiedDiff(
            "a", "b", from, DiffUtils.diff(from, after.lines().toList()), CONTEXT)
        .stream()
        .skip(2)
        .toList();
  }

  /** A step's gate, lock and guards stand directly in it, and not below {@code cover}. */
  static String of(Differences.Difference difference) {
    return difference.text().replaceFirst("^(. )cover\\.", "$1");
  }

  static List<String> ofTrees(Object before, Object after) {
    return Differences.betweenTrees(before, after).stream()
        .map(Differences.Difference::text)
        .toList();
  }
}
