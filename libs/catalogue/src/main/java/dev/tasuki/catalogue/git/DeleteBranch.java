package dev.tasuki.catalogue.git;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;

/**
 * {@code git.delete-branch}: a branch whose last commit, apart from updates from the base, this run
 * has not made is left.
 */
public final class DeleteBranch {
  public static final ActionContract<GitContracts.Branches, GitContracts.Changed> CONTRACT =
      ActionContract.change(
              "git.delete-branch", GitContracts.Branches.class, GitContracts.Changed.class)
          .summary(
              "Deletes a branch that this run has created, unless somebody else has pushed to it.")
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .timing(GitContracts.CHANGING)
          .needsNoUndo("The commit can be made again.")
          .approvalRestsOn(GitContracts.REPOSITORY)
          .integration("Git server: read the repository and push branches")
          .manual("git push origin --delete ${input.branch}")
          .build();

  private DeleteBranch() {}
}
