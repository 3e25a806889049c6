package dev.tasuki.starter.library;

import dev.tasuki.runbook.library.BranchCommit;
import dev.tasuki.runbook.library.BundleOrigin;
import dev.tasuki.runbook.library.RunbookFiles;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Which of the team's files are in force, and why these are not the newest.
 *
 * @param unreadable why the bundle or the branch could not be read at the last look
 */
public record SourceState(
    Optional<BundleOrigin> bundle,
    Optional<BranchCommit> commit,
    Optional<Refusal> refused,
    Optional<Outage> unreadable) {
  public static final SourceState NONE =
      new SourceState(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  private static final int ERRORS_TOLD = 10;

  /** Files that were not accepted. */
  public record Refusal(Optional<BranchCommit> commit, Text why) {
    /** Names the first errors with their places. */
    public static Refusal of(RunbookFiles files, List<Problem> errors) {
      Text first = Text.join("; ", errors.stream().limit(ERRORS_TOLD).map(Refusal::told).toList());
      return new Refusal(
          files.commit(),
          files
              .origin()
              .map(origin -> Text.of("branch.refused", origin, errors.size(), first))
              .orElseGet(() -> Text.of("branch.refused.folders", errors.size(), first)));
    }

    /** An error in one line, with its place and its hint. */
    public static Text told(Problem error) {
      Text what =
          error
              .hintText()
              .map(hint -> Text.of("branch.error.hinted", error.text(), hint))
              .orElse(error.text());
      return Text.join(": ", place(error), what).oneLine();
    }

    /** The file, and the line if there is one. */
    public static String place(Problem error) {
      Place at = error.place();
      return at.file() + (at.line() == 0 ? "" : ":" + at.line());
    }
  }

  /** Since when every look has failed, and why the last one did. */
  public record Outage(Instant since, Text why) {}

  /** Whether a branch is followed, and no commit of it could be loaded yet. */
  public boolean lacksFiles() {
    return commit.isEmpty()
        && bundle.isEmpty()
        && (unreadable.isPresent() || refused.flatMap(Refusal::commit).isPresent());
  }

  /** The worse of the two problems. */
  public Optional<Text> problem() {
    return unreadable.map(Outage::why).or(() -> refused.map(Refusal::why));
  }
}
