package dev.tasuki.activities.git;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.eclipse.jgit.merge.MergeStrategy;
import org.eclipse.jgit.merge.ThreeWayMerger;
import org.eclipse.jgit.revwalk.RevCommit;

/**
 * Tells the updates of a branch from its base, by a merge or a rebase, from any other push.
 *
 * @param base the head of the base branch
 */
public record BranchUpdates(RepositoryCopy copy, RevCommit base) {
  /** The last commit of a branch that is not a merge of the base. */
  public RevCommit beforeUpdates(RevCommit head) throws IOException {
    RevCommit commit = head;
    while (isUpdate(commit)) {
      commit = copy.parent(commit).orElseThrow();
    }
    return commit;
  }

  /** Whether only updates lead from an earlier head of a branch to its present one. */
  public boolean leadFrom(String earlier, RevCommit head) throws IOException {
    Optional<RevCommit> before = copy.fetchCommit(earlier);
    return before.isPresent() && work(before.get()).equals(work(head));
  }

  /** What a rebase keeps of each commit that the base lacks: its author, message and edits. */
  private List<String> work(RevCommit head) throws IOException {
    List<String> work = new ArrayList<>();
    RevCommit commit = beforeUpdates(head);
    while (!copy.contains(base, commit)) {
      Optional<RevCommit> parent = copy.parent(commit);
      if (parent.isEmpty() || commit.getParentCount() > 1) {
        work.add(commit.name());
        break;
      }
      work.add(commit.getAuthorIdent().getEmailAddress());
      work.add(commit.getFullMessage().strip());
      work.add(TreeDifference.between(copy, parent.get().getTree(), commit.getTree()).digest());
      commit = beforeUpdates(parent.get());
    }
    return work;
  }

  /** A merge can carry changes of its own, so it is made again and compared. */
  private boolean isUpdate(RevCommit commit) throws IOException {
    if (commit.getParentCount() != 2) {
      return false;
    }
    Optional<RevCommit> own = copy.parent(commit);
    Optional<RevCommit> merged = copy.commit(commit.getParent(1).name());
    if (own.isEmpty() || merged.isEmpty() || !copy.contains(base, merged.get())) {
      return false;
    }
    ThreeWayMerger merger = MergeStrategy.RECURSIVE.newMerger(copy.git(), true);
    return merger.merge(own.get(), merged.get())
        && merger.getResultTreeId().name().equals(commit.getTree().name());
  }
}
