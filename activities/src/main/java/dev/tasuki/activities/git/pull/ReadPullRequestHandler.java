package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.catalogue.git.ReadPullRequest;
import java.util.Locale;

/** Tells whether a pull request can be merged. */
public record ReadPullRequestHandler(GitRepositories repositories)
    implements ReadingHandler<ReadPullRequest.Input, ReadPullRequest.Output> {
  @Override
  public ReadPullRequest.Output read(ReadPullRequest.Input input, Attempt attempt) {
    MergeState state =
        MergeState.of(
            repositories.named(input.repository(), attempt.call().target()),
            new GitContracts.Branches(input.repository(), input.base(), input.branch()));
    return new ReadPullRequest.Output(
        state.standing().name().toLowerCase(Locale.ROOT), state.summary());
  }
}
