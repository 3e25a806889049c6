package dev.tasuki.activities.git.pull;

import dev.tasuki.activities.dispatch.CleaningHandler;
import dev.tasuki.activities.git.GitRepositories;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.git.GitContracts;
import dev.tasuki.catalogue.git.MergePullRequest;

/** Merges a pull request at the head, and with the difference, that were approved. */
public record MergePullRequestHandler(GitRepositories repositories)
    implements PreparingHandler<GitContracts.Branches, MergePullRequest.Output>,
        CleaningHandler<GitContracts.Branches> {
  @Override
  public ActionContract<GitContracts.Branches, MergePullRequest.Output> contract() {
    return MergePullRequest.CONTRACT;
  }

  @Override
  public Prepared<MergePullRequest.Output> prepare(GitContracts.Branches input, Attempt attempt) {
    return new Merging(repositories).prepare(input, attempt, MergeProof.NONE);
  }

  @Override
  public void cleanUp(GitContracts.Branches input, Attempt attempt) {
    new Merging(repositories).leaveQueue(input, attempt);
  }
}
