package dev.tasuki.catalogue.git;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;

/**
 * {@code git.open-pull-request}: one for each branch, also if that one has been closed since.
 * GitLab calls it a merge request.
 */
public final class OpenPullRequest {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("git.open-pull-request", Input.class, Output.class)
          .summary("Opens a pull request for a branch, or finds the one that it has.")
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .timing(GitContracts.CHANGING)
          .undoneBy("git.close-pull-request", "repository", "base", "branch")
          .approvalRestsOn(GitContracts.REPOSITORY)
          .integration("Git server: open, close and merge pull requests")
          .manual("gh pr create --base ${input.base} --head ${input.branch}")
          .build();

  private OpenPullRequest() {}

  public record Input(
      @SameAs(CommitFix.Input.class) String repository,
      @SameAs(CommitFix.Input.class) String base,
      @SameAs(CommitFix.Input.class) String branch,
      @Describe(value = "Its title.", example = "Revert \"Tune the api\"")
          @Bounds(min = "1", max = "250")
          String title,
      @Describe(value = "Its text; plain.", example = "See the run.")
          @Preset("")
          @Bounds(max = "4000")
          String body) {}

  @TypeName("git.OpenPullRequest.Output")
  public record Output(
      @Describe(value = "False if the branch had one.", example = "true") boolean changed,
      @Describe(value = "Its number.", example = "12") long number,
      @Describe(
              value = "Where it is shown.",
              example = "https://git.example.com/acme/deploy/pull/12")
          @Bounds(max = "500")
          String url) {}
}
