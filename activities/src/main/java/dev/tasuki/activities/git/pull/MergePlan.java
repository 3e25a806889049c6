package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.git.ShortHash;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * How the rules of the base branch let a pull request be merged.
 *
 * @param queued whether it goes through a merge queue
 * @param mustBeUpToDate whether its branch must have every commit of the base
 * @param onlyByPerson why Tasuki cannot merge it, if that is so
 * @param unknown the rules that could not be read, or not be judged beforehand
 * @param awaited what the rules still ask for, apart from an update of the branch
 */
record MergePlan(
    Method method,
    boolean queued,
    boolean mustBeUpToDate,
    Optional<Text> onlyByPerson,
    List<Text> unknown,
    List<Text> awaited) {
  enum Method {
    MERGE,
    SQUASH,
    REBASE,
    REBASE_MERGE,
    FAST_FORWARD_ONLY;

    /** As GitHub and Gitea name it. */
    String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    Text inWords() {
      return switch (this) {
        case MERGE -> Text.of("merge.by-merge");
        case SQUASH -> Text.of("merge.by-squash");
        case REBASE -> Text.of("merge.by-rebase");
        case REBASE_MERGE -> Text.of("merge.by-rebase-merge");
        case FAST_FORWARD_ONLY -> Text.of("merge.by-fast-forward");
      };
    }
  }

  /** The first line of the preview. */
  Text headline(String url, String head, String base) {
    if (onlyByPerson.isPresent()) {
      return Text.of("merge.by-person", url, base, onlyByPerson.get());
    }
    return queued
        ? Text.of("merge.enqueues", url, ShortHash.of(head), base)
        : Text.of("merge.merges", url, ShortHash.of(head), base, method.inWords());
  }

  /** What else approvers should know beforehand. */
  List<Text> notes(String base) {
    List<Text> notes = new ArrayList<>();
    if (onlyByPerson.isEmpty() && mustBeUpToDate) {
      notes.add(Text.of("merge.updates", base));
    }
    if (onlyByPerson.isEmpty() && !unknown.isEmpty()) {
      notes.add(Text.of("merge.unknown", Text.join("; ", unknown)));
    }
    return notes;
  }

  /** Absent if the server lacks these rules, or keeps them from the token. */
  static Optional<SystemAnswer> ifReadable(Supplier<SystemAnswer> reading) {
    try {
      return Optional.of(reading.get());
    } catch (SystemFailure e) {
      if (e.reason().isPresent() || e.is(RunbookError.TARGET_NOT_FOUND)) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
