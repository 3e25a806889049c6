package dev.tasuki.catalogue.git;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;

/** {@code git.pull-request}: whether the pull request of a branch can be merged. */
public final class ReadPullRequest {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("git.pull-request", Input.class, Output.class)
          .summary("Reads whether a pull request can be merged, and what it waits for.")
          .timing(GitContracts.READING)
          .integration("Git server: read the repository and its pull requests")
          .manual("gh pr view ${input.branch}")
          .build();

  private ReadPullRequest() {}

  public record Input(
      @Describe(value = "The repository, as tasuki.yml names it.", example = "deploy")
          @Bounds(pattern = GitContracts.REPOSITORY_NAME)
          String repository,
      @Describe(value = "The branch that is deployed.", example = "main")
          @Bounds(pattern = GitContracts.BRANCH)
          String base,
      @Describe(
              value = "The branch of the fix; it begins with `tasuki/`.",
              example = "tasuki/fix-api")
          @Bounds(pattern = GitContracts.OWN_BRANCH)
          String branch) {}

  @TypeName("git.ReadPullRequest.Output")
  public record Output(
      @Describe(
              value =
                  "`ready`, also if `git.merge` first has to update its branch; `waiting` for reviews, checks, the merge queue or a person who has to merge it; `merged`; `closed`; `needless` if it would change nothing; or `stuck` if it has a conflict or changes a path that is not declared.",
              example = "waiting")
          @Bounds(max = "16")
          String state,
      @Describe(
              value = "The same in a sentence, with what it waits for.",
              example = "{ en: The pull request waits for 1 more approving review. }")
          @BothLanguages
          Text summary) {}
}
