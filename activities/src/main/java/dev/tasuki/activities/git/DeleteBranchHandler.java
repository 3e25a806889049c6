package dev.tasuki.activities.git;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.git.DeleteBranch;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.revwalk.RevCommit;

/** Deletes the branch of a fix, if its last commit, apart from updates, is this run's. */
public record DeleteBranchHandler(GitRepositories repositories)
    implements PreparingHandler<GitContracts.Branches, GitContracts.Changed> {
  @Override
  public ActionContract<GitContracts.Branches, GitContracts.Changed> contract() {
    return DeleteBranch.CONTRACT;
  }

  @Override
  public Prepared<GitContracts.Changed> prepare(GitContracts.Branches input, Attempt attempt) {
    RemoteRepository repository = repositories.named(input.repository(), attempt.call().target());
    Map<String, Object> facts = Map.of(GitContracts.REPOSITORY, repository.identity());
    Optional<RevCommit> head = repository.work(copy -> copy.find(input.branch()));
    if (head.isEmpty() || !repository.work(copy -> isOwn(copy, head.get(), input, attempt))) {
      boolean ours = head.isEmpty() && attempt.sentBefore();
      return Prepared.nothing(
          facts,
          List.of(Text.of("git.branch-left", input.branch())),
          new GitContracts.Changed(ours),
          ours);
    }
    return Prepared.change(
        facts,
        List.of(Text.of("git.deletes", input.branch(), repository.declared().project())),
        () ->
            repository.work(copy -> {
              copy.push(input.branch(), head.get(), ObjectId.zeroId(), attempt);
              return new GitContracts.Changed(true);
            }));
  }

  private static boolean isOwn(
      RepositoryCopy copy, RevCommit head, GitContracts.Branches input, Attempt attempt)
      throws IOException {
    Optional<RevCommit> base =
        head.getParentCount() == 2 ? copy.find(input.base()) : Optional.empty();
    RevCommit last =
        base.isEmpty() ? head : new BranchUpdates(copy, base.get()).beforeUpdates(head);
    return FixCommits.isOf(last, attempt.call().run());
  }
}
