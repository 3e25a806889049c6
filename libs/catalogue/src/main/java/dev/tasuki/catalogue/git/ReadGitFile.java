package dev.tasuki.catalogue.git;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/** {@code git.read}: the text of a file, one of its values, or the files of a folder. */
public final class ReadGitFile {
  public static final int MOST_BYTES = 24_000;
  public static final int MOST_FILES = 200;

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("git.read", Input.class, Output.class)
          .summary("Reads a file in Git, a value of a YAML or JSON file, or the files of a folder.")
          .timing(GitContracts.READING)
          .integration("Git server: read the repository")
          .manual("git show origin/${input.branch}:${input.file}")
          .build();

  private ReadGitFile() {}

  public record Input(
      @SameAs(ReadPullRequest.Input.class) String repository,
      @Describe(value = "The branch to read.", example = "main")
          @Bounds(pattern = GitContracts.BRANCH)
          String branch,
      @Describe(
              value = "The file or folder, from the root of the repository.",
              example = "apps/shop/values.yaml")
          @Bounds(min = "1", max = "400")
          String file,
      @Describe(value = GitContracts.FIELD + " `.` is the whole document.", example = "image.tag")
          @Preset("")
          @Bounds(max = "800")
          String field,
      @Describe(
              value = "Keeps only the lines of `text`, or the `files`, that contain this text.",
              example = "active_colour")
          @Preset("")
          @Bounds(max = "200")
          String containing,
      @Describe(
              value = "A missing file or field is an answer, and does not fail the step.",
              example = "true")
          @Preset("false")
          boolean allowNotFound) {}

  @TypeName("git.ReadGitFile.Output")
  public record Output(
      @Describe(
              value = "The commit that was read.",
              example = "91c0e7ac1f0e4d5b9a7c3e2f1d0b8a6c4e2f0a1b")
          @Bounds(max = "40")
          String commit,
      @Describe(value = "False if the file or the field is missing.", example = "true")
          boolean found,
      @Describe(
              value =
                  "The masked text of the file. With `field`, the text of that value, unless it is a list or a map.",
              example = "v1")
          @Bounds(max = "" + MOST_BYTES)
          String text,
      @Describe(
              value = "The masked value of `field`, with its type; an empty text if there is none.",
              example = "v1")
          Object value,
      @Describe(
              value = "For a folder: the paths of the files in and below it.",
              example = "[apps/shop/values.yaml]")
          @Bounds(max = "" + MOST_FILES)
          List<String> files,
      @Describe(value = "Whether `text` or `files` was cut short.", example = "false")
          boolean truncated) {
    public Output {
      files = List.copyOf(files);
    }
  }
}
