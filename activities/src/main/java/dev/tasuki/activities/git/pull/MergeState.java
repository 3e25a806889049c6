package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.git.NewTree;
import dev.tasuki.activities.git.RemoteRepository;
import dev.tasuki.activities.git.RepositoryCopy;
import dev.tasuki.activities.git.SourceTree;
import dev.tasuki.activities.git.TreeDifference;
import dev.tasuki.activities.git.TreeEdits;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.List;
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

  /** The files of the base before and after the merge. */
  record Change(TreeDifference difference, SourceTree base, SourceTree merged) {}

  /** Throws {@code TARGET_NOT_FOUND} if the branch has no pull request. */
  static MergeState of(RemoteRepository repository, GitContracts.Branches branches) {
    Forge forge = Forge.of(repository);
    PullRequest request = find(forge, branches);
    if (request.state() == PullRequest.State.MERGED) {
      return ended(request);
    }
    MergeState state = repository.work(copy -> inGit(copy, request, branches));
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
    // The server's verdict is on the head that its API knows.
    List<Text> awaited =
        state.head().equals(request.head())
            ? forge.awaited(request)
            : List.of(Text.of("git.awaits-server"));
    return awaited.isEmpty()
        ? state
        : new MergeState(
            request,
            Standing.WAITING,
            state.head(),
            state.change(),
            Text.of("git.waiting", request.url(), Text.join("; ", awaited)));
  }

  private static PullRequest find(Forge forge, GitContracts.Branches branches) {
    return forge
        .find(branches.base(), branches.branch())
        .orElseThrow(
            () ->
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
      RepositoryCopy copy, PullRequest request, GitContracts.Branches branches) throws IOException {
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
                Optional.of(
                    new Change(
                        difference,
                        new SourceTree(copy.git(), base.getTree()),
                        new SourceTree(copy.git(), made.tree()))),
                Text.of("git.ready", request.url()));
      }
    };
  }
}
