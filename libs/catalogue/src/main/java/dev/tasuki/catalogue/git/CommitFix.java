package dev.tasuki.catalogue.git;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/**
 * {@code git.commit}: a new branch with one commit, which reverts one commit or edits files. Of a
 * revert, only the declared paths are reverted. {@code TARGET_INVALID} names the file and line of a
 * conflict.
 */
public final class CommitFix {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("git.commit", Input.class, Output.class)
          .summary("Creates a branch with one commit, which reverts a commit or edits files.")
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .timing(GitContracts.CHANGING)
          .undoneBy("git.delete-branch", "repository", "base", "branch")
          .approvalRestsOn(GitContracts.REPOSITORY, GitContracts.DIFFERENCE)
          .integration("Git server: read the repository and push branches")
          .manual("git switch --create ${input.branch} origin/${input.base}")
          .build();

  private CommitFix() {}

  public record Input(
      @Describe(value = "The repository, as tasuki.yml names it.", example = "deploy")
          @Targets
          @Bounds(pattern = GitContracts.REPOSITORY_NAME)
          String repository,
      @Describe(value = "The branch that is deployed.", example = "main")
          @Targets
          @Bounds(pattern = GitContracts.BRANCH)
          String base,
      @Describe(
              value = "The branch of the fix; it begins with `tasuki/`.",
              example = "tasuki/fix-api")
          @Targets
          @Bounds(pattern = GitContracts.OWN_BRANCH)
          String branch,
      @Describe(
              value = "The commit to revert; empty to set a value.",
              example = "286a068c1f0e4d5b9a7c3e2f1d0b8a6c4e2f0a1b")
          @Preset("")
          @Bounds(pattern = "(" + GitContracts.HASH + ")?")
          String revert,
      @Describe(value = "The YAML or JSON file that has the value.", example = "apps/shop/api.yaml")
          @Preset("")
          @Bounds(max = "400")
          String file,
      @Describe(value = GitContracts.FIELD, example = "Deployment/api spec.replicas")
          @Preset("")
          @Bounds(max = "800")
          String field,
      @Describe(value = "The value that must stand there.", example = "0")
          @Preset("")
          @Bounds(max = "200")
          String from,
      @Describe(value = "The value to write.", example = "2") @Preset("") @Bounds(max = "200")
          String to,
      @Describe(
              value =
                  "Edits of values, text and files, applied in order. They need a gate, except within the repository's `ungated-paths`.",
              example = "[{ file: apps/shop/values.yaml, op: set, field: image.tag, value: v2 }]")
          @Preset("[]")
          @Bounds(max = "50")
          List<FileEdit> edits,
      @Describe(
              value = "The first line of the commit's message; empty to derive it from the change.",
              example = "Release v2")
          @Preset("")
          @Bounds(max = "100")
          String subject,
      @Describe(
              value = "The commit to whose files `splices` refer.",
              example = "5be3d10c1f0e4d5b9a7c3e2f1d0b8a6c4e2f0a1b")
          @Preset("")
          @Bounds(max = "40", pattern = "(" + GitContracts.HASH + ")?")
          String at,
      @Describe(
              value =
                  "The edit that `git.trace` has found. It takes the place of `revert`, `file` and `field`, which then only describe it.",
              example = "[{ file: apps/shop/values.yaml, start: 120, end: 125, word: 1.4.1 }]")
          @Preset("[]")
          @Bounds(max = "30")
          List<Splice> splices,
      @Describe(
              value = "The versions that a program which writes to Git must not bring back.",
              example = "[]")
          @Preset("[]")
          @Bounds(max = "10")
          List<Exclusion> exclusions) {
    public Input {
      splices = List.copyOf(splices);
      exclusions = List.copyOf(exclusions);
      edits = List.copyOf(edits);
    }
  }

  @TypeName("git.CommitFix.Output")
  public record Output(
      @Describe(
              value = "The hash of the new commit.",
              example = "91c0e7ac1f0e4d5b9a7c3e2f1d0b8a6c4e2f0a1b")
          @Bounds(max = "40")
          String commit,
      @Describe(value = "The first line of its message.", example = "Revert \"Tune the api\"")
          @Bounds(max = "250")
          String subject) {}
}
