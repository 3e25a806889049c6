package dev.tasuki.catalogue.pipeline;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.TypeName;
import java.util.List;

/** {@code github.failed-step}: of the run's latest attempt, in the job that failed first. */
public final class ReadFailedStep {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("github.failed-step", Input.class, Output.class)
          .summary("Quotes the step that has failed in a run of GitHub Actions.")
          .integration("GitHub: Actions read, Checks read")
          .manual("gh run view ${input.id} --log-failed")
          .build();

  private ReadFailedStep() {}

  public record Input(
      @Describe(value = "The project, as tasuki.yml names it.", example = "ops")
          @Bounds(pattern = "[a-z0-9][-a-z0-9]{0,62}")
          String project,
      @Describe(value = "The id of the run.", example = "run-id")
          @Bounds(pattern = "[-A-Za-z0-9]{0,64}")
          String id) {}

  @TypeName("pipeline.ReadFailedStep.Output")
  public record Output(
      @Describe(
              value = "The job and its step; empty if no job has failed.",
              example = "build / Run the tests")
          @Bounds(max = "250")
          String step,
      @Describe(
              value = "Its first errors and its last lines, masked.",
              example = "[ Connection refused ]")
          @Bounds(max = "6")
          List<String> lines,
      @Describe(
              value =
                  "Why its log, or the reason for a cancellation, could not be read; otherwise empty.",
              example = "''")
          @Bounds(max = "500")
          String unread,
      @Describe(value = "The job exceeded its time limit.", example = "false") boolean timedOut) {
    public Output {
      lines = List.copyOf(lines);
    }
  }
}
