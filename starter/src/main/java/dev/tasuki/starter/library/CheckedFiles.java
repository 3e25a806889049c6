package dev.tasuki.starter.library;

import dev.tasuki.configuration.LiveSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.start.RefusedStarts;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.library.Acceptance;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.runbook.library.SingleFiles;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A team's files with the errors that {@code tasuki check} finds in them under the present
 * settings.
 *
 * @param settings the reloadable sections that they were checked against
 * @param faults the errors that do not keep a runbook from loading, such as an unlisted script
 * @param errors why these files may not replace others
 */
public record CheckedFiles(
    RunbookFiles files,
    Library library,
    LiveSettings.Sections settings,
    List<Problem> faults,
    List<Problem> errors) {
  public CheckedFiles {
    faults = List.copyOf(faults);
    errors = List.copyOf(errors);
  }

  public static CheckedFiles of(RunbookFiles files, TasukiConfiguration configuration) {
    LiveSettings.Sections settings = configuration.live().written();
    return of(files, Library.load(files, configuration), settings, configuration);
  }

  private static CheckedFiles of(
      RunbookFiles files,
      Library library,
      LiveSettings.Sections settings,
      TasukiConfiguration configuration) {
    Set<String> own = files.sources().stream().map(SourceText::file).collect(Collectors.toSet());
    List<Problem> faults =
        new ArrayList<>(
            library.problems().stream()
                .filter(
                    it -> it.code() == RunbookError.NOT_LISTED && own.contains(it.place().file()))
                .toList());
    // Such a step would be reported again as a refused start.
    faults.stream()
        .filter(it -> !mayBeOnWorkers(it, configuration))
        .forEach(it -> own.remove(it.place().file()));
    for (CheckedRunbook runbook : library.runbooks().values()) {
      if (own.contains(runbook.source().file())) {
        faults.addAll(new RefusedStarts(configuration, runbook).problems(Instant.now()));
      }
    }
    List<Problem> errors = new ArrayList<>(Acceptance.of(library, files, configuration).errors());
    if (errors.isEmpty()) {
      faults.addAll(SingleFiles.errorsOfTests(files.sources(), configuration));
    }
    faults.stream().filter(it -> !mayBeOnWorkers(it, configuration)).forEach(errors::add);
    return new CheckedFiles(files, library, settings, faults, errors);
  }

  /**
   * Separate workers may have a tasuki.yml of their own, with lists that the starter's lacks
   * entirely.
   */
  private static boolean mayBeOnWorkers(Problem fault, TasukiConfiguration configuration) {

    boolean lacksList =
        fault.hintText().equals(Optional.of(Text.of("name.unlisted.hint")))
            || (configuration.runners().isEmpty()
                && fault.text().argumentOf("runner.undeclared", 0).isPresent());
    return lacksList && configuration.temporal().database().isEmpty();
  }

  /** Checks them again, after a change of settings that are no part of {@link Library#basis}. */
  CheckedFiles again(TasukiConfiguration configuration) {
    return of(files, library, configuration.live().written(), configuration);
  }

  /**
   * The {@link #errors}, or else those that these files would cause in tasuki.yml, as by removing a
   * runbook that it names. A mistake that is there already holds no files back.
   */
  public List<Problem> errorsInPlaceOf(Supplier<Library> inForce) {
    List<Problem> caused = errorsOfSettings(library);
    if (!errors.isEmpty() || caused.isEmpty()) {
      return errors;
    }
    List<Text> known = errorsOfSettings(inForce.get()).stream().map(Problem::text).toList();
    return caused.stream().filter(it -> !known.contains(it.text())).toList();
  }

  boolean hasAnyError() {
    return !errors.isEmpty() || !errorsOfSettings(library).isEmpty();
  }

  private static List<Problem> errorsOfSettings(Library library) {
    return Stream.concat(
            library.problemsOfSettings().values().stream().flatMap(List::stream),
            library.problemsOfFixes().stream())
        .filter(it -> it.severity() == Severity.ERROR)
        .toList();
  }
}
