package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.git.BranchUpdates;
import dev.tasuki.activities.git.FixCommits;
import dev.tasuki.activities.git.RemoteRepository;
import dev.tasuki.activities.git.RepositoryCopy;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.catalogue.git.MergePullRequest;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * Sends what an approved pull request needs next: an update, its merge, or a place in the queue.
 */
record MergeSender(
    RemoteRepository repository,
    GitContracts.Branches branches,
    MergeState state,
    Attempt attempt) {

  /** Throws {@code TARGET_TRANSIENT} for as long as the merge has to wait. */
  MergePullRequest.Output send(Supplier<QueuedMerge> queued) {
    if (state.standing() == MergeState.Standing.WAITING) {
      throw later(state.summary());
    }
    new MergeNotes(attempt).keepApprovedHead();
    MergeState.Change change = state.change().orElseThrow();
    if (change.needsUpdate()) {
      throw update(change);
    }
    return change.plan().queued() ? enqueue(change, queued.get()) : merge(change);
  }

  private MergePullRequest.Output enqueue(MergeState.Change change, QueuedMerge queued) {
    new MergeNotes(attempt).enqueuing(url(), queued.queue().place());
    try {
      queued.queue().add(state.head(), change.plan().method(), attempt);
    } catch (SystemFailure e) {
      throw refused(e, change);
    }
    return queued.await(url());
  }

  private MergePullRequest.Output merge(MergeState.Change change) {
    Forge forge = Forge.of(repository);
    String details = repository.work(this::details);
    attempt.sending();
    try {
      forge.merge(state.request(), state.head(), change.plan().method(), details, attempt);
    } catch (SystemFailure e) {
      throw refused(e, change);
    }
    return SystemFailure.afterChange(() -> {
      String commit =
          forge.find(branches.base(), branches.branch()).map(PullRequest::mergeCommit).orElse("");
      if (commit.isEmpty()) {
        throw later(Text.of("git.waiting", url(), Text.of("git.awaits-server")));
      }
      return new MergePullRequest.Output(true, commit);
    });
  }

  private String details(RepositoryCopy copy) throws IOException {
    Optional<RevCommit> head = copy.commit(state.head());
    if (head.isEmpty() || head.get().getParentCount() == 1) {
      return head.map(FixCommits::details).orElse("");
    }
    return FixCommits.details(
        new BranchUpdates(copy, copy.head(branches.base())).beforeUpdates(head.get()));
  }

  /**
   * A rule that could not be read may refuse the merge. The step then waits for a person, and tries
   * again. If a branch has just moved, the next attempt compares it with what was approved.
   */
  private RuntimeException refused(SystemFailure failure, MergeState.Change change) {
    if (failure.reason().isEmpty()) {
      return failure;
    }
    new MergeNotes(attempt).nothingPending();
    String reason = failure.reason().get();
    if (change.behind() && Forge.of(repository).meansOutdated(reason)) {
      return update(change);
    }
    return later(Text.of("merge.refused", url(), reason));
  }

  private RuntimeException update(MergeState.Change change) {
    try {
      Forge.of(repository).update(state.request(), change.plan().method(), attempt);
    } catch (SystemFailure e) {
      return e.reason().isEmpty()
          ? e
          : later(Text.of("merge.update-refused", url(), e.reason().get()));
    }
    return later(Text.of("merge.updated", url(), branches.base()));
  }

  private String url() {
    return state.request().url();
  }

  private static RunbookException later(Text why) {
    return new RunbookException(RunbookError.TARGET_TRANSIENT, why);
  }
}
