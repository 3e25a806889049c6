package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activity.Attempt;
import dev.tasuki.activity.ReadingHandler;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.catalogue.git.ReadPullRequest;
import dev.tasuki.catalogue.kubernetes.diagnosis.Bilingual;
import java.util.Locale;

/** Tells whether a pull request can be merged. */
public record ReadPullRequestHandler(GitRepositories repositories)
    implements ReadingHandler<GitContracts.Branches, ReadPullRequest.Output> {
  @Override
  public ActionContract<GitContracts.Branches, ReadPullRequest.Output> contract() {
    return ReadPullRequest.CONTRACT;
  }

  @Override
  public ReadPullRequest.Output read(GitContracts.Branches input, Attempt attempt) {
    MergeState state =
        MergeState.of(repositories.named(input.repository(), attempt.call().target()), input);
    return new ReadPullRequest.Output(
        state.standing().name().toLowerCase(Locale.ROOT), Bilingual.of(state.summary()));
  }
}
