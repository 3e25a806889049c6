package dev.tasuki.protocol.doctor;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.doctor.Diagnosis.Condition;
import dev.tasuki.runbook.library.LeftOutRunbooks;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Whether the runbooks can be loaded; each file that is left out is told with its first error. */
public final class RunbooksCheckup implements Checkup {
  private static final String PART = "runbooks";

  private final TasukiConfiguration configuration;
  private final Locale language;

  public RunbooksCheckup(TasukiConfiguration configuration, Locale language) {
    this.configuration = configuration;
    this.language = language;
  }

  @Override
  public String part() {
    return PART;
  }

  @Override
  public Condition unseen() {
    return Condition.BROKEN;
  }

  @Override
  public List<Diagnosis> look() {
    return of(Library.load(configuration), language);
  }

  /** How many runbooks a library has, and what it leaves out. */
  public static List<Diagnosis> of(Library library, Locale language) {
    List<Diagnosis> found = new ArrayList<>();
    found.add(
        Diagnosis.good(
            PART, Text.of("checkup.runbooks.good", library.runbooks().size()).in(language)));
    found.addAll(findings(library, language));
    unlistedFixes(library, language).ifPresent(found::add);
    return found;
  }

  /** The fixes that cannot be started. That is no failure, since a team may have chosen it. */
  public static Optional<Diagnosis> unlistedFixes(Library library, Locale language) {
    List<String> ids = LeftOutRunbooks.proposed(library);
    return ids.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Diagnosis.leftOut(
                PART, Text.of("checkup.runbooks.unlisted", String.join(", ", ids)).in(language)));
  }

  /** The files that are left out, and those that replace a shipped one without saying so. */
  public static List<Diagnosis> findings(Library library, Locale language) {
    List<Diagnosis> found = new ArrayList<>(leftOut(library, language));
    for (Problem problem : library.silentReplacements()) {
      found.add(
          Diagnosis.degraded(
              PART,
              problem.place().file() + ": " + problem.text().in(language),
              problem.hintText().orElseThrow().in(language)));
    }
    return found;
  }

  /** One for each file of a library that is left out; those of the shipped library are one. */
  public static List<Diagnosis> leftOut(Library library, Locale language) {
    SortedMap<String, List<Problem>> own = new TreeMap<>();
    SortedMap<String, List<Problem>> shipped = new TreeMap<>();
    List<Problem> ofSettings =
        library.problemsOfSettings().values().stream().flatMap(List::stream).toList();
    for (Problem problem : library.problems()) {
      if (problem.severity() == Severity.ERROR
          && !ofSettings.contains(problem)
          && !library.problemsOfFixes().contains(problem)) {
        String file = problem.place().file();
        (Library.isShipped(file) ? shipped : own)
            .computeIfAbsent(file, _ -> new ArrayList<>())
            .add(problem);
      }
    }
    List<Diagnosis> found = new ArrayList<>(wrongSettings(library, language));
    for (Problem problem : library.problemsOfFixes()) {
      if (problem.severity() == Severity.ERROR) {
        found.add(
            Diagnosis.degraded(
                PART,
                Text.of("checkup.runbooks.fixes", told(problem, language)).in(language),
                Text.of("checkup.runbooks.fixes.fix").in(language)));
      }
    }
    own.forEach((file, problems) ->
        found.add(
            Diagnosis.degraded(
                PART,
                Text.of("checkup.runbooks.out", file, told(problems.getFirst(), language))
                    .in(language),
                isSetting(file)
                    ? Text.of("checkup.runbooks.out.fix.setting").in(language)
                    : Text.of("checkup.runbooks.out.fix", file).in(language))));
    if (!shipped.isEmpty()) {
      Problem first = shipped.sequencedValues().getFirst().getFirst();
      found.add(
          Diagnosis.degraded(
              PART,
              Text.of(
                      "checkup.runbooks.shipped",
                      runbooksAmong(library, shipped.keySet()),
                      shipped.firstKey(),
                      first.text().in(language))
                  .in(language),
              first
                  .hintText()
                  .map(hint -> hint.in(language))
                  .orElseGet(() -> Text.of("checkup.runbooks.shipped.fix").in(language))));
    }
    return found;
  }

  /** The other files are blocks, guards and texts. */
  private static long runbooksAmong(Library library, Set<String> files) {
    return Math.max(
        1,
        LeftOutRunbooks.of(library, Optional.empty()).stream()
            .filter(id -> files.stream().anyMatch(file -> file.endsWith(":" + id + ".yaml")))
            .count());
  }

  private static List<Diagnosis> wrongSettings(Library library, Locale language) {
    List<Diagnosis> found = new ArrayList<>();
    library
        .problemsOfSettings()
        .forEach((id, problems) ->
            problems.stream()
                .filter(problem -> problem.severity() == Severity.ERROR)
                .findFirst()
                .ifPresent(first ->
                    found.add(
                        Diagnosis.degraded(
                            PART,
                            Text.of(
                                    first.code() == RunbookError.RUNBOOK_UNKNOWN
                                        ? "checkup.runbooks.settings.unused"
                                        : "checkup.runbooks.settings",
                                    id,
                                    first.place().file(),
                                    told(first, language))
                                .in(language),
                            Text.of("checkup.runbooks.settings.fix").in(language)))));
    return found;
  }

  private static String told(Problem problem, Locale language) {
    String message = problem.text().in(language);
    return problem.place().line() == 0
        ? message
        : Text.of("checkup.runbooks.line", problem.place().line(), message).in(language);
  }

  /** An entry of {@code shipped} stands in the place of a file, and cannot be checked as one. */
  private static boolean isSetting(String file) {
    return file.startsWith("shipped[");
  }
}
