package dev.tasuki.cli.meaning;

import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The changes since a revision, the most serious first. What it quotes of files is outside data.
 */
public final class ChangeReport {
  private static final int WIDEST = 600;

  /** GitHub drops a job summary of more than 1 MiB, and a character can take three bytes. */
  private static final int LONGEST_MARKDOWN = 250_000;

  private static final int MOST_MARKDOWN_LINES = 100;

  private final String base;
  private final Optional<String> commit;
  private final List<MeaningChange> changes;
  private final Locale language;

  ChangeReport(String base, Optional<String> commit, List<MeaningChange> changes, Locale language) {
    this.base = base;
    this.commit = commit;
    this.changes = changes.stream().sorted(Comparator.comparing(MeaningChange::kind)).toList();
    this.language = language;
  }

  public boolean isEmpty() {
    return changes.isEmpty();
  }

  public String text() {
    StringBuilder text = new StringBuilder(TerminalText.line(summary())).append('\n');
    for (int i = 0; i < changes.size(); i++) {
      MeaningChange change = changes.get(i);
      if (beginsKind(i)) {
        text.append('\n').append(change.kind().heading().in(language)).append('\n');
      }
      text.append("  ").append(place(change)).append(": ").append(message(change)).append('\n');
      change.details().forEach(line -> text.append("      ").append(quoted(line)).append('\n'));
    }
    return text.toString();
  }

  public String markdown() {
    StringBuilder text = new StringBuilder("## " + Text.of("meaning.title").in(language) + "\n\n");
    text.append(escaped(TerminalText.line(summary()))).append('\n');
    for (int i = 0; i < changes.size(); i++) {
      if (text.length() > LONGEST_MARKDOWN) {
        return text
            + "\n"
            + Text.of("meaning.more.changes", changes.size() - i).in(language)
            + "\n";
      }
      MeaningChange change = changes.get(i);
      if (beginsKind(i)) {
        text.append("\n### ").append(change.kind().heading().in(language)).append("\n\n");
      }
      text.append("- `").append(place(change).replace('`', '\'')).append("`: ");
      text.append(escaped(message(change))).append('\n').append(fenced(change.details()));
    }
    return text.toString();
  }

  public String json() {
    Map<String, Object> report = new TreeMap<>(Map.of("base", base));
    commit.ifPresent(hash -> report.put("commit", hash));
    report.put("changes", changes.stream().map(this::tree).toList());
    return Json.write(report) + "\n";
  }

  private Map<String, Object> tree(MeaningChange change) {
    return Map.of(
        "kind", change.kind().word(),
        "runbook", change.runbook(),
        "step", change.step(),
        "targets", change.targets(),
        "message", change.message().in(language),
        "details", change.details());
  }

  private String summary() {
    if (commit.isEmpty()) {
      return Text.of("meaning.summary.first", base).in(language);
    }
    String hash = commit.get().substring(0, 10);
    String named = commit.get().startsWith(base) ? hash : base + " (" + hash + ")";
    return (changes.isEmpty()
            ? Text.of("meaning.summary.none", named)
            : Text.of("meaning.summary", changes.size(), named))
        .in(language);
  }

  private boolean beginsKind(int index) {
    return index == 0 || changes.get(index - 1).kind() != changes.get(index).kind();
  }

  private String place(MeaningChange change) {
    String runbook = change.runbook();
    if (runbook.isEmpty()) {
      runbook = change.kind() == ChangeKind.NOT_COMPARED ? base : "tasuki.yml";
    }
    return TerminalText.line(
        runbook
            + (change.step().isEmpty() ? "" : "/" + change.step())
            + (change.targets().isEmpty() ? "" : " (" + String.join(", ", change.targets()) + ")"));
  }

  private String message(MeaningChange change) {
    return TerminalText.line(change.message().in(language));
  }

  /** Keeps the indentation, and says so if a line is cut. */
  private String quoted(String line) {
    StringBuilder shown = new StringBuilder();
    line.replace("\t", "    ")
        .codePoints()
        .limit(WIDEST)
        .forEach(
            point -> shown.appendCodePoint(TerminalText.isShownAsItIs(point) ? point : '\uFFFD'));
    return line.replace("\t", "    ").codePoints().count() > WIDEST
        ? shown + Text.of("meaning.more.characters").in(language)
        : shown.toString();
  }

  /** The fence is longer than any row of backticks inside, so no line can end the block. */
  private String fenced(List<String> details) {
    if (details.isEmpty()) {
      return "";
    }
    List<String> lines =
        new ArrayList<>(details.stream().limit(MOST_MARKDOWN_LINES).map(this::quoted).toList());
    if (details.size() > lines.size()) {
      lines.add(Text.of("meaning.more.lines", details.size() - lines.size()).in(language));
    }
    String block = lines.stream().map(line -> "  " + line + "\n").collect(Collectors.joining());
    String fence = "```";
    while (block.contains(fence)) {
      fence += "`";
    }
    return "  " + fence + "diff\n" + block + "  " + fence + "\n";
  }

  private static String escaped(String text) {
    return text.replaceAll("[\\\\`*_\\[\\]<>#!|~&:$@]|(?<=www)\\.", "\\\\$0");
  }
}
