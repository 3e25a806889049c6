package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.git.NewTree;
import dev.tasuki.activities.git.RemoteRepository;
import dev.tasuki.activities.git.RepositoryCopy;
import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.activities.git.TreeDifference;
import dev.tasuki.activities.git.TreeEdits;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.Optional;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * A pull request, and what merging it now would do. The difference is worked out from Git, and not
 * taken from the server's API.
 *
 * @param head its last commit
 * @param change absent unless it is open and can be merged cleanly
 */
record MergeState(
    PullRequest request, Standing standing, String head, Optional<Change> change, Text summary) {
  enum Standing {
    READY,
    WAITING,
    MERGED,
    CLOSED,
    NEEDLESS,
    STUCK
  }

  /**
   * What the merge would do.
   *
   * @param base the files of the base branch
   * @param merged the same after the merge
   * @param behind whether the branch lacks commits of the base
   */
  record Change(
      TreeDifference difference,
      SourceTree base,
      SourceTree merged,
      boolean behind,
      MergePlan plan) {
    boolean needsUpdate() {
      return behind && plan.mustBeUpToDate();
    }
  }

  /** Throws {@code TARGET_NOT_FOUND} if the branch has no pull request. */
  static MergeState of(RemoteRepository repository, GitContracts.Branches branches) {
    Forge forge = Forge.of(repository);
    PullRequest request = find(forge, branches);
    if (request.state() == PullRequest.State.MERGED) {
      return ended(request);
    }
    Optional<MergePlan> plan =
        request.state() == PullRequest.State.OPEN
            ? Optional.of(forge.plan(request, branches.base()))
            : Optional.empty();
    MergeState state = repository.work(copy -> inGit(copy, request, branches, plan));
    if (request.state() == PullRequest.State.CLOSED) {
      return state.standing() == Standing.MERGED || state.standing() == Standing.NEEDLESS
          ? state
          : ended(request);
    }
    if (state.standing() != Standing.READY) {
      // It may have been merged since it was read.
      PullRequest again = find(forge, branches);
      return again.state() == PullRequest.State.MERGED ? ended(again) : state;
    }
    return state.judged(state.change().orElseThrow());
  }

  private MergeState judged(Change merge) {
    // The server's verdict is on the head that its API knows.
    if (!head.equals(request.head())) {
      return waiting(Text.of("git.waiting", request.url(), Text.of("git.awaits-server")));
    }
    MergePlan plan = merge.plan();
    if (plan.onlyByPerson().isPresent()) {
      return waiting(Text.of("merge.awaits-person", request.url(), plan.onlyByPerson().get()));
    }
    if (!plan.awaited().isEmpty()) {
      return waiting(Text.of("git.waiting", request.url(), Text.join("; ", plan.awaited())));
    }
    return merge.needsUpdate()
        ? new MergeState(
            request, standing, head, change, Text.of("merge.ready-after-update", request.url()))
        : this;
  }

  private MergeState waiting(Text why) {
    return new MergeState(request, Standing.WAITING, head, change, why);
  }

  private static PullRequest find(Forge forge, GitContracts.Branches branches) {
    return forge
        .find(branches.base(), branches.branch())
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.TARGET_NOT_FOUND,
                Text.of("git.no-request", branches.branch(), branches.base())));
  }

  private static MergeState ended(PullRequest request) {
    return request.state() == PullRequest.State.MERGED
        ? new MergeState(
            request,
            Standing.MERGED,
            request.head(),
            Optional.empty(),
            Text.of("git.merged", request.url()))
        : new MergeState(
            request,
            Standing.CLOSED,
            request.head(),
            Optional.empty(),
            Text.of("git.closed", request.url()));
  }

  private static MergeState inGit(
      RepositoryCopy copy,
      PullRequest request,
      GitContracts.Branches branches,
      Optional<MergePlan> plan)
      throws IOException {
    RevCommit base = copy.head(branches.base());
    Optional<RevCommit> head = copy.find(branches.branch());
    if (head.isEmpty()) {
      return new MergeState(
          request,
          Standing.STUCK,
          request.head(),
          Optional.empty(),
          Text.of("git.branch-gone", request.url()));
    }
    String hash = head.get().name();
    if (copy.contains(base, head.get())) {
      // A person has merged it with Git, or the server has broken its merge off after the push.
      return new MergeState(
          request,
          Standing.MERGED,
          hash,
          Optional.empty(),
          Text.of("git.in-base", branches.base(), request.url()));
    }
    return switch (new TreeEdits(copy).merge(base, head.get())) {
      case NewTree.Stuck stuck ->
          new MergeState(
              request,
              Standing.STUCK,
              hash,
              Optional.empty(),
              Text.of("git.stuck", request.url(), stuck.why()));
      case NewTree.Made made -> {
        TreeDifference difference = TreeDifference.between(copy, base.getTree(), made.tree());
        SourceTree before = new SourceTree(copy.git(), base.getTree());
        SourceTree after = new SourceTree(copy.git(), made.tree());
        boolean behind = !copy.contains(head.get(), base);
        yield difference.isEmpty()
            ? new MergeState(
                request,
                Standing.NEEDLESS,
                hash,
                Optional.empty(),
                Text.of("git.needless", branches.base()))
            : new MergeState(
                request,
                Standing.READY,
                hash,
                plan.map(rules -> new Change(difference, before, after, behind, rules)),
                Text.of("git.ready", request.url()));
      }
    };
  }
}
