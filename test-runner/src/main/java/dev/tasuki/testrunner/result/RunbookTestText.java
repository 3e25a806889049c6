package dev.tasuki.testrunner.result;

import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.NowText;
import dev.tasuki.runs.view.RunText;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.testrunner.RunbookTestFile;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.ProblemRenderer;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Formats test results for the terminal. */
public final class RunbookTestText {
  private static final String INDENT = "  ";

  private final Locale language;
  private final boolean color;

  public RunbookTestText(Locale language, boolean color) {
    this.language = language;
    this.color = color;
  }

  public Locale language() {
    return language;
  }

  public String head(RunbookTestFile file) {
    String runbook = file.test().map(test -> test.runbook()).orElse("");
    return bold(runbook.isEmpty() ? file.source().file() : runbook)
        + (runbook.isEmpty() ? "" : "  " + faint(TerminalText.line(file.source().file())))
        + "\n";
  }

  public String problems(RunbookTestFile file) {
    List<Problem> problems = file.problems();
    return ProblemRenderer.text(problems, (_, number) -> file.source().line(number), language);
  }

  /** One case in one line, and what differed below it. */
  public String result(CaseResult result) {
    String name = TerminalText.line(result.test().name());
    String took = faint(Text.of("tested.took", seconds(result.took())).in(language));
    if (result.passed()) {
      return INDENT + ink("32", "✓") + " " + name + "  " + took + "\n";
    }
    List<String> lines = new ArrayList<>();
    lines.add(INDENT + ink("31", "✗ " + name) + "  " + took);
    result.findings().forEach(finding -> lines.addAll(finding(finding)));
    result.view().ifPresent(view -> lines.addAll(tree(view)));
    return String.join("\n", lines) + "\n";
  }

  private List<String> finding(Finding finding) {
    String at =
        "%s:%d:%d"
            .formatted(finding.place().file(), finding.place().line(), finding.place().column());
    List<String> lines = new ArrayList<>();
    if (finding.what().isEmpty()) {
      finding
          .difference()
          .forEach(line ->
              lines.add(INDENT.repeat(2) + at + ": " + TerminalText.line(line.in(language))));
      return lines;
    }
    lines.add(INDENT.repeat(2) + at + ": " + finding.what());
    lines.add(
        INDENT.repeat(3)
            + Text.of("tested.expected", TerminalText.line(finding.expected())).in(language));
    lines.add(
        INDENT.repeat(3)
            + Text.of("tested.actual", TerminalText.line(finding.actual())).in(language));
    for (String line : Text.inEnglish(finding.difference())) {
      String code = line.startsWith("-") ? "31" : line.startsWith("+") ? "32" : "";
      lines.add(INDENT.repeat(4) + ink(code, line));
    }
    return lines;
  }

  private List<String> tree(RunView view) {
    List<String> lines = new ArrayList<>();
    lines.add(
        INDENT.repeat(2)
            + Text.of("tested.tree", TerminalText.line(NowText.of(view, language))).in(language));
    Instant end = view.progress().ended().orElse(view.start().at());
    new RunText(new RunText.Style(language, color, ZoneOffset.UTC, Integer.MAX_VALUE, true))
        .tree(view, end)
        .lines()
        .forEach(line -> lines.add(INDENT.repeat(2) + line));
    return lines;
  }

  public String coverage(FileResult result) {
    if (result.coverage().isEmpty()) {
      return "";
    }
    Coverage coverage = result.coverage().get();
    List<String> missing = coverage.missing();
    String line = INDENT + Text.of("tested.coverage", coverage.percent()).in(language);
    return missing.isEmpty()
        ? line + "\n"
        : line + ": " + Text.of("tested.unreached", String.join(", ", missing)).in(language) + "\n";
  }

  public String summary(List<FileResult> results, Duration took) {
    int cases = results.stream().mapToInt(result -> result.cases().size()).sum();
    long failed = results.stream().mapToLong(FileResult::failed).sum();
    long broken = results.stream().filter(RunbookTestText::broken).count();
    List<String> parts = new ArrayList<>();
    parts.add(Text.of("tested.cases", cases).in(language));
    if (failed > 0) {
      parts.add(ink("31", Text.of("tested.failed", failed).in(language)));
    }
    if (broken > 0) {
      parts.add(ink("31", Text.of("tested.broken", broken).in(language)));
    }
    if (failed == 0 && broken == 0 && cases > 0) {
      parts.add(ink("32", Text.of("tested.good").in(language)));
    }
    return String.join(", ", parts)
        + "  "
        + faint(Text.of("tested.took", seconds(took)).in(language))
        + "\n";
  }

  public static boolean broken(FileResult result) {
    return result.file().test().isEmpty();
  }

  /** Runbooks that are tested less than is asked for; empty if none is. */
  public Optional<String> shortOf(List<FileResult> results, int percent) {
    List<String> lines =
        results.stream()
            .filter(one -> one.coverage().filter(all -> all.percent() < percent).isPresent())
            .map(one ->
                Text.of(
                        "tested.too.little",
                        one.runbook(),
                        one.coverage().orElseThrow().percent(),
                        percent)
                    .in(language))
            .toList();
    return lines.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", lines) + "\n");
  }

  private static String seconds(Duration took) {
    return String.format(Locale.ROOT, "%.2f", took.toMillis() / 1000.0);
  }

  private String bold(String text) {
    return ink("1", text);
  }

  private String faint(String text) {
    return ink("2", text);
  }

  private String ink(String code, String text) {
    return color && !code.isEmpty() ? "\u001b[" + code + "m" + text + "\u001b[0m" : text;
  }
}
