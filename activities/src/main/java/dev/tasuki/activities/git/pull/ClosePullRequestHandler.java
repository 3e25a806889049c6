package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activities.git.RemoteRepository;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.git.ClosePullRequest;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Closes the pull request of a branch, if it is open. */
public record ClosePullRequestHandler(GitRepositories repositories)
    implements PreparingHandler<GitContracts.Branches, GitContracts.Changed> {
  @Override
  public ActionContract<GitContracts.Branches, GitContracts.Changed> contract() {
    return ClosePullRequest.CONTRACT;
  }

  @Override
  public Prepared<GitContracts.Changed> prepare(GitContracts.Branches input, Attempt attempt) {
    RemoteRepository repository = repositories.named(input.repository(), attempt.call().target());
    Forge forge = Forge.of(repository);
    Map<String, Object> facts = Map.of(GitContracts.REPOSITORY, repository.identity());
    Optional<PullRequest> open =
        forge
            .find(input.base(), input.branch())
            .filter(one -> one.state() == PullRequest.State.OPEN);
    if (open.isEmpty()) {
      return Prepared.nothing(
          facts,
          List.of(Text.of("git.none-open", input.branch())),
          new GitContracts.Changed(attempt.sentBefore()),
          attempt.sentBefore());
    }
    return Prepared.change(
        facts,
        List.of(Text.of("git.closes", open.get().url())),
        () -> {
          attempt.sending();
          forge.close(open.get(), attempt);
          return new GitContracts.Changed(true);
        });
  }
}
