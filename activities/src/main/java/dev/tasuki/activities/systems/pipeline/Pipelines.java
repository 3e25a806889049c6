package dev.tasuki.activities.systems.pipeline;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.catalogue.pipeline.RunPipeline.Input;
import dev.tasuki.catalogue.pipeline.RunPipeline.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The pipelines of one project, as one attempt uses them. */
sealed interface Pipelines permits GithubPipelines, GitlabPipelines, AwsPipelines {
  /**
   * One run of a pipeline.
   *
   * @param revision the source revision that it runs
   * @param round changes when its jobs are rerun
   */
  record Execution(
      String id,
      String status,
      boolean finished,
      boolean succeeded,
      String url,
      String revision,
      String round) {
    Output output(boolean changed) {
      return new Output(changed, id, status, finished, succeeded, url);
    }
  }

  /**
   * The revision that a dispatch would run now. Rejects inputs that the system does not support.
   */
  String revision(Input input);

  Output dispatch(Input input);

  /** The run that has this step's token. */
  Optional<Execution> dispatched(Input input);

  Execution get(String id);

  void rerunFailed(String id);

  static Map<String, String> inputsWithKey(Input input, Attempt attempt) {
    Map<String, String> inputs = new TreeMap<>(input.inputs());
    if (!input.keyInput().isEmpty()) {
      inputs.put(input.keyInput(), attempt.call().token());
    }
    return inputs;
  }

  static void require(String name, String value) {
    if (value.isEmpty()) {
      throw new RunbookException(RunbookError.INPUT_INVALID, Text.of("pipeline.needs", name));
    }
  }

  /** Approvers must not approve an input that has no effect. */
  static void forbid(String name, String value) {
    if (!value.isEmpty()) {
      throw new RunbookException(RunbookError.INPUT_INVALID, Text.of("pipeline.takes", name));
    }
  }

  /** Looks a few times for what a system shows a moment after it has accepted a change. */
  static Optional<Execution> shownSoon(Attempt attempt, Supplier<Optional<Execution>> look) {
    return SystemFailure.afterChange(() -> {
      Optional<Execution> seen = look.get();
      for (int looks = 1; seen.isEmpty() && looks < 8; looks++) {
        attempt.pause(Duration.ofSeconds(2));
        seen = look.get();
      }
      return seen;
    });
  }
}
