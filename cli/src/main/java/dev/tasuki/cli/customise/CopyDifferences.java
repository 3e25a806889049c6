package dev.tasuki.cli.customise;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import dev.tasuki.cli.IndentedText;
import dev.tasuki.runbook.copy.Origin;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * How a copy and the shipped runbook have each moved away from what was copied.
 *
 * @param ours a unified diff from the origin to the copy, line by line
 * @param theirs the same to the shipped runbook of this release
 */
public record CopyDifferences(
    String runbook, String release, List<String> ours, List<String> theirs) {
  private static final int CONTEXT = 3;

  public CopyDifferences {
    ours = List.copyOf(ours);
    theirs = List.copyOf(theirs);
  }

  public static CopyDifferences of(Origin origin, Path copy) throws IOException {
    Map<String, String> shipped = origin.latest().files();
    Map<String, String> present = new TreeMap<>();
    for (String name : origin.files().keySet()) {
      if (Files.exists(copy.resolveSibling(name))) {
        present.put(name, Files.readString(copy.resolveSibling(name)));
      }
    }
    return new CopyDifferences(
        origin.runbook(),
        origin.release(),
        unified(origin.files(), present),
        unified(origin.files(), shipped));
  }

  private static List<String> unified(Map<String, String> before, Map<String, String> after) {
    SortedSet<String> names = new TreeSet<>(before.keySet());
    names.addAll(after.keySet());
    List<String> lines = new ArrayList<>();
    for (String name : names) {
      List<String> from = before.getOrDefault(name, "").lines().toList();
      List<String> to = after.getOrDefault(name, "").lines().toList();
      if (!from.equals(to)) {
        lines.addAll(
            UnifiedDiffUtils.generateUnifiedDiff(
                before.containsKey(name) ? "a/" + name : "/dev/null",
                after.containsKey(name) ? "b/" + name : "/dev/null",
                from,
                DiffUtils.diff(from, to),
                CONTEXT));
      }
    }
    return lines;
  }

  public String text(Path copy, Locale language, boolean color) {
    IndentedText text = new IndentedText(color);
    text.head(
        Text.of(ours.isEmpty() ? "customise.ours.none" : "customise.ours", runbook, release)
            .in(language));
    ours.forEach(line -> text.line(0, shown(line)));
    text.line(0, "");
    text.head(
        Text.of(theirs.isEmpty() ? "customise.theirs.none" : "customise.theirs", runbook)
            .in(language));
    theirs.forEach(line -> text.line(0, shown(line)));
    if (!theirs.isEmpty()) {
      text.line(0, "");
      text.line(0, Text.of("customise.theirs.next", copy).in(language));
    }
    return text.toString();
  }

  private static String shown(String line) {
    return line.chars().anyMatch(Character::isISOControl) ? TerminalText.line(line) : line;
  }
}
