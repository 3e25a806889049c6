package dev.tasuki.catalogue.git;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.TypeName;
import java.time.Duration;

/**
 * {@code git.merge}: merges exactly the head that was approved, and only what the server's own
 * rules allow, even if the token could bypass them. While reviews or checks are missing it is tried
 * again until the step's time is over. It updates a branch that must be up to date, and one attempt
 * waits for as long as the pull request is in a merge queue.
 */
public final class MergePullRequest {
  /** Approval fact: the last commit of the pull request, apart from later updates from the base. */
  public static final String HEAD = "head";

  /** Gitea breaks a merge off half way when its client hangs up. */
  public static final Duration REQUEST = Duration.ofSeconds(30);

  public static final ActionContract<GitContracts.Branches, Output> CONTRACT =
      ActionContract.change("git.merge", GitContracts.Branches.class, Output.class)
          .summary("Merges the pull request of a branch, exactly as it was approved.")
          .risk(Risk.DISRUPTIVE)
          .repeat(Repeat.SAFE)
          .timing(
              GitContracts.changing(REQUEST)
                  .lasting(Duration.ofDays(1), GitContracts.CHANGING.total()))
          .approvalRestsOn(GitContracts.REPOSITORY, HEAD, GitContracts.DIFFERENCE)
          .integration("Git server: open, close and merge pull requests")
          .manual("gh pr merge ${input.branch}")
          .build();

  private MergePullRequest() {}

  @TypeName("git.MergePullRequest.Output")
  public record Output(
      @Describe(value = "False if somebody else had merged it.", example = "true") boolean changed,
      @Describe(
              value = "The commit with which the base branch has the change.",
              example = "5be3d10c1f0e4d5b9a7c3e2f1d0b8a6c4e2f0a1b")
          @Bounds(max = "40")
          String commit) {}
}
