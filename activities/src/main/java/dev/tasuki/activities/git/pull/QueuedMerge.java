package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.git.RemoteRepository;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.catalogue.git.MergePullRequest;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * Waits while a pull request is in the merge queue. The attempt ends when it is merged, when it is
 * out of the queue, or with an unknown outcome: it never leaves a merge behind that nobody expects.
 *
 * @param approved whether merging the pull request in this state would do what was approved
 */
record QueuedMerge(
    RemoteRepository repository,
    GitContracts.Branches branches,
    MergeQueue queue,
    Attempt attempt,
    Predicate<MergeState> approved) {
  private static final Duration POLL = Duration.ofSeconds(10);

  MergePullRequest.Output await(String url) {
    new MergeNotes(attempt).seenInQueue(url);
    String checkedBase = "";
    boolean wasOutside = false;
    while (true) {
      MergeQueue.Place place = SystemFailure.afterChange(queue::place);
      String base = SystemFailure.afterChange(this::base);
      if (!place.inside() || !base.equals(checkedBase)) {
        MergeState state = SystemFailure.afterChange(() -> MergeState.of(repository, branches));
        if (state.standing() == MergeState.Standing.MERGED) {
          return output(state);
        }
        // The API may say that it has left the queue before it says that it is merged.
        if (wasOutside && !place.inside()) {
          throw removed(state, place);
        }
        if (place.inside() && state.standing() != MergeState.Standing.NEEDLESS) {
          withdrawUnlessApproved(state);
        }
        checkedBase = base;
      }
      wasOutside = !place.inside();
      try {
        attempt.pause(POLL);
      } catch (RunbookException e) {
        return stopped(e);
      }
    }
  }

  private void withdrawUnlessApproved(MergeState state) {
    RuntimeException why = changed(state);
    try {
      if (approved.test(state)) {
        return;
      }
    } catch (RuntimeException e) {
      why = e;
    }
    withdraw();
    forget();
    throw why;
  }

  /** A worker that only shuts down leaves the waiting to another. */
  private MergePullRequest.Output stopped(RunbookException why) {
    if (why.error() != RunbookError.CANCELLED && why.error() != RunbookError.FENCED) {
      throw why;
    }
    withdraw();
    MergeState state = SystemFailure.afterChange(() -> MergeState.of(repository, branches));
    if (state.standing() == MergeState.Standing.MERGED) {
      return output(state);
    }
    new MergeNotes(attempt).nothingPending();
    throw why;
  }

  private void withdraw() {
    var _ =
        SystemFailure.afterChange(() -> {
          boolean inside = queue.place().inside();
          if (inside) {
            queue.remove();
          }
          return inside;
        });
  }

  /**
   * A person or a failed check has removed it, so it is added again only if a responder retries.
   */
  private RunbookException removed(MergeState state, MergeQueue.Place place) {
    forget();
    if (!approved.test(state)) {
      return changed(state);
    }
    Text reason =
        place.reason().isEmpty() ? Text.of("merge.no-reason") : Text.literal(place.reason());
    return new RunbookException(
        RunbookError.TARGET_INVALID, Text.of("merge.dequeued", state.request().url(), reason));
  }

  /** The next attempt compares the facts, and has approvers asked again. */
  private static RunbookException changed(MergeState state) {
    return new RunbookException(
        RunbookError.TARGET_TRANSIENT, Text.of("merge.withdrawn", state.request().url()));
  }

  /** Notes reach the next attempt only after a fence. */
  private void forget() {
    new MergeNotes(attempt).nothingPending();
    attempt.fence();
  }

  private MergePullRequest.Output output(MergeState state) {
    String commit = state.request().mergeCommit();
    return new MergePullRequest.Output(
        true, commit.isEmpty() ? SystemFailure.afterChange(this::base) : commit);
  }

  private String base() {
    return repository.work(copy -> copy.head(branches.base()).name());
  }
}
