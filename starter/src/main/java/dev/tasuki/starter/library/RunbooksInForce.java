package dev.tasuki.starter.library;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.library.ReloadAnswer;
import dev.tasuki.runbook.library.FileWatch;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.runbook.search.SharedSearch;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.ProblemRenderer;
import dev.tasuki.values.problem.Severity;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The team's files that are in force, checked against the present settings. Other files replace
 * them as a whole, or not at all. Thread-safe.
 */
final class RunbooksInForce {
  private static final Logger LOG = LoggerFactory.getLogger(LibraryRunbooks.class);

  private final TasukiConfiguration configuration;
  private volatile RunbookSnapshot snapshot;
  private volatile CheckedFiles checked;
  private List<Object> checkedAgainst;

  /** A runbook with errors is left out here: it must not keep the others from running. */
  RunbooksInForce(RunbookFiles files, TasukiConfiguration configuration) {
    this.configuration = configuration;
    this.checkedAgainst = Library.basis(configuration);
    this.checked = CheckedFiles.of(files, configuration);
    this.snapshot = snapshot(checked);
  }

  CheckedFiles checked() {
    return checked;
  }

  RunbookSnapshot snapshot() {
    return snapshot;
  }

  /** Applies a changed tasuki.yml to the files in force, and reads none of them again. */
  synchronized void followSettings() {
    if (!Library.basis(configuration).equals(checkedAgainst)) {
      checkedAgainst = Library.basis(configuration);
      checked = CheckedFiles.of(snapshot.files(), configuration);
      snapshot = snapshot(checked);
    } else if (!configuration.live().written().equals(checked.settings())) {
      checked = checked.again(configuration);
    }
  }

  /** For the sandbox: takes what is sound, and keeps the runbooks that an edit has broken. */
  synchronized void followEdits(FileWatch folders) throws IOException {
    if (folders.changed().isPresent() || !Library.basis(configuration).equals(checkedAgainst)) {
      checkedAgainst = Library.basis(configuration);
      checked = CheckedFiles.of(RunbookFiles.read(configuration), configuration);
      snapshot = snapshot(checked).keepingBroken(snapshot);
    }
  }

  /** Takes files that a starter has accepted already. */
  synchronized ReloadAnswer load(RunbookFiles files) {
    checkedAgainst = Library.basis(configuration);
    return replace(CheckedFiles.of(files, configuration));
  }

  /**
   * Takes these files if they have no error.
   *
   * @throws RunbookException {@code RUNBOOKS_REFUSED}
   */
  synchronized ReloadAnswer offer(RunbookFiles files) {
    List<Object> basis = Library.basis(configuration);
    CheckedFiles offered = CheckedFiles.of(files, configuration);
    List<Problem> errors =
        offered.errorsInPlaceOf(() -> Library.load(checked.files(), configuration));
    if (!errors.isEmpty()) {
      throw new RunbookException(
          RunbookError.RUNBOOKS_REFUSED, SourceState.Refusal.of(files, errors).why());
    }
    checkedAgainst = basis;
    return replace(offered);
  }

  private ReloadAnswer replace(CheckedFiles next) {
    RunbookSnapshot before = snapshot;
    snapshot = snapshot(next);
    checked = next;
    return snapshot.changesSince(before);
  }

  private RunbookSnapshot snapshot(CheckedFiles next) {
    Library library = next.library();
    RunbookFiles files = next.files();
    if (!library.problems().isEmpty()) {
      LOG.warn(
          library.problems().stream().anyMatch(it -> it.severity() == Severity.ERROR)
              ? "runbooks have problems; those with errors are not loaded:\n{}"
              : "runbooks have warnings, but no errors:\n{}",
          ProblemRenderer.text(withoutRepeats(library.problems()), library.sources()));
    }
    LOG.info(
        "{} runbooks are loaded{}",
        library.runbooks().size(),
        files.origin().map(origin -> ", from " + origin).orElse(""));
    SharedSearch.OF_THIS_PROCESS.offer(files, checkedAgainst, library);
    return RunbookSnapshot.of(library, files, configuration.language());
  }

  /** A team with one approver would get the same warning for every gate. */
  private static List<Problem> withoutRepeats(List<Problem> problems) {
    Set<String> warned = new HashSet<>();
    return problems.stream()
        .filter(one ->
            one.code() != RunbookError.GATE_UNPASSABLE
                || one.severity() == Severity.ERROR
                || warned.add(one.message()))
        .toList();
  }
}
