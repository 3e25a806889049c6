package dev.tasuki.starter.library;

import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.library.ReloadAnswer;
import dev.tasuki.runbook.library.LeftOutRunbooks;
import dev.tasuki.runs.start.OneOff;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The runbooks that can be started. */
public interface Runbooks {
  /** Whether they have been read; until then the other methods wait. */
  boolean loaded();

  /** All of them, by id. */
  List<StartableRunbook> all();

  /** The variants of all of them, each with the triggers that count on its targets. */
  default List<StartableRunbook> allVariants() {
    return all().stream().flatMap(runbook -> runbook.variants().stream()).toList();
  }

  Optional<StartableRunbook> find(String id);

  /** The bundle or commit in force, and what is wrong with a newer one; none while loading. */
  default SourceState state() {
    return SourceState.NONE;
  }

  /**
   * Reads the team's files again for a user.
   *
   * @throws RunbookException if they cannot be read or have errors; those in force stay then
   */
  default ReloadAnswer reload(String person) {
    throw new UnsupportedOperationException("these runbooks have no source");
  }

  /** Tells one listener of the bundle or commit in force, and of all files that replace them. */
  default void onChange(Consumer<RunbookChange> listener) {}

  /** Files with errors, which are not loaded, each with what is wrong; none while loading. */
  default List<Diagnosis> leftOut() {
    return List.of();
  }

  /**
   * The runbook of an id.
   *
   * @throws RunbookException {@code RUNBOOK_UNKNOWN}
   */
  default StartableRunbook get(String id) {
    return find(id).orElseThrow(() -> unknown(id));
  }

  /** Says why no runbook of this id is loaded. */
  default RunbookException unknown(String id) {
    return new RunbookException(RunbookError.RUNBOOK_UNKNOWN, whyMissing(id));
  }

  /** Whether it is a shipped runbook that the setting {@code shipped} leaves out. */
  default boolean isUnlisted(String id) {
    return false;
  }

  /** Says which such runbooks the loaded ones can propose; absent for none, and while loading. */
  default Optional<Diagnosis> unlistedFixes() {
    return Optional.empty();
  }

  /** The errors that {@code tasuki check} finds in files that are in force all the same. */
  default List<Problem> faults() {
    return List.of();
  }

  /** The error for which a runbook of this id is left out. */
  default Optional<Problem> errorOf(String id) {
    return Optional.empty();
  }

  private Text whyMissing(String id) {
    if (OneOff.is(id)) {
      return Text.of("one-off.no-runbook");
    }
    if (isUnlisted(id)) {
      return Text.of("runbook.unlisted", id);
    }
    return errorOf(id)
        .map(cause -> LeftOutRunbooks.why(id, cause))
        .orElseGet(() -> Text.of("runbook.not-loaded", Bounded.line(id, 100), leftOutInWords()));
  }

  private String leftOutInWords() {
    String files =
        String.join(". ", ShortList.of(leftOut().stream().map(Diagnosis::text).toList(), 3));
    return files.isEmpty() ? "" : ". " + files;
  }
}
