package dev.tasuki.catalogue.git;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;

/** {@code git.close-pull-request}: closes a branch's pull request, unless it is already merged. */
public final class ClosePullRequest {
  public static final ActionContract<GitContracts.Branches, GitContracts.Changed> CONTRACT =
      ActionContract.change(
              "git.close-pull-request", GitContracts.Branches.class, GitContracts.Changed.class)
          .summary("Closes the pull request of a branch without merging it.")
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .timing(GitContracts.CHANGING)
          .needsNoUndo("A closed pull request changes nothing.")
          .approvalRestsOn(GitContracts.REPOSITORY)
          .integration("Git server: open, close and merge pull requests")
          .manual("gh pr close ${input.branch}")
          .build();

  private ClosePullRequest() {}
}
