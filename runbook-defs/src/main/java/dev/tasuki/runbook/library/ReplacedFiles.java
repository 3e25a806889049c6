package dev.tasuki.runbook.library;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.link.Linked.Use;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.runbook.parse.ParsedRunbook;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What a team is told when its files have the ids of shipped ones. */
final class ReplacedFiles {
  private ReplacedFiles() {}

  /**
   * Warns of each file that replaces a shipped one without saying so, and of each that says so and
   * replaces none. A runbook may replace a runbook without a word: it is started by that id.
   *
   * @param chosen the ids of the shipped runbooks that the installation loads
   */
  static List<Problem> warnings(
      List<SourceText> sources, List<ParsedRunbook> own, Set<String> chosen, Catalogue catalogue) {
    List<Problem> warnings = new ArrayList<>();
    Set<String> loaded = new HashSet<>(chosen);
    Map<ParsedRunbook, Use> silent = new LinkedHashMap<>();
    for (ParsedRunbook file : own) {
      String id = file.definition().id();
      Optional<SourceText> shipped = ShippedFiles.definition(id);
      // Guards have ids of their own; "run" means a runbook or a block.
      Optional<FileKind> replaced =
          shipped
              .flatMap(RunbookFolders::kind)
              .filter(kind -> kind != FileKind.SKELETON)
              .filter(kind -> (kind == FileKind.GUARD) == (file.kind() == FileKind.GUARD));
      if (replaced.isEmpty()) {
        file.replacesShipped().ifPresent(place -> warnings.add(replacesNothing(file, place)));
      } else if (file.kind() == FileKind.RUNBOOK && replaced.get() == FileKind.RUNBOOK) {
        loaded.remove(id);
      } else if (file.replacesShipped().isEmpty()
          && !sources.contains(new SourceText(file.file(), shipped.orElseThrow().content()))) {
        silent.put(file, new Use(replaced.get(), id));
      }
    }
    if (!silent.isEmpty()) {
      List<List<SourceText>> layers = List.of(List.of(), ShippedFiles.needed(loaded, List.of()));
      Map<String, CheckedRunbook> runbooks = FilesChecker.check(layers, catalogue).runbooks();
      silent.forEach((file, use) -> {
        SortedSet<String> changed = users(use, runbooks);
        changed.retainAll(loaded);
        warnings.add(silentReplacement(file, use, changed));
      });
    }
    return warnings;
  }

  /** The runbooks that are the given file, run it, or have a child that does. */
  private static SortedSet<String> users(Use used, Map<String, CheckedRunbook> runbooks) {
    SortedSet<String> users = new TreeSet<>();
    runbooks.forEach((id, runbook) -> {
      if (Stream.concat(Stream.of(id), runbook.pin().runbooks().keySet().stream())
          .flatMap(one -> Stream.ofNullable(runbooks.get(one)))
          .anyMatch(one -> one.definition().id().equals(used.id()) || one.uses().contains(used))) {
        users.add(id);
      }
    });
    return users;
  }

  private static Problem silentReplacement(ParsedRunbook file, Use use, Set<String> changed) {
    return Problem.warning(
            RunbookError.NAME_REPEATED,
            file.sources().place(file.definition(), file.kind().word()),
            changed.isEmpty()
                ? Text.of("shipped.unused-replaced-silently", use.kind().text(), use.id())
                : Text.of(
                    "shipped.replaced-silently",
                    use.kind().text(),
                    use.id(),
                    String.join(", ", changed)))
        .withHint(Text.of("shipped.replaced-silently.hint"));
  }

  static boolean isSilentReplacement(Problem problem) {
    return problem.code() == RunbookError.NAME_REPEATED && problem.severity() == Severity.WARNING;
  }

  private static Problem replacesNothing(ParsedRunbook file, Place place) {
    return Problem.warning(
            RunbookError.FILE_UNKNOWN,
            place,
            Text.of("shipped.nothing-to-replace", file.kind().text(), file.definition().id()))
        .withHint(Text.of("shipped.nothing-to-replace.hint"));
  }

  /**
   * The problems, with those errors of shipped files as warnings that only a replacement causes. A
   * release that ships another user of a replaced file must not bring errors into an installation.
   *
   * @param ofShippedAlone the problems without the team's files; asked for only where needed
   */
  static List<Problem> asWarnings(List<Problem> found, Supplier<List<Problem>> ofShippedAlone) {
    if (found.stream().noneMatch(ReplacedFiles::isShippedError)) {
      return found;
    }
    List<Problem> anyway = ofShippedAlone.get();
    return found.stream()
        .map(one -> isShippedError(one) && !anyway.contains(one) ? warning(one) : one)
        .toList();
  }

  private static boolean isShippedError(Problem problem) {
    return problem.severity() == Severity.ERROR && Library.isShipped(problem.place().file());
  }

  private static Problem warning(Problem error) {
    return Problem.warning(error.code(), error.place(), error.text())
        .withHint(Text.of("shipped.replaced"));
  }
}
