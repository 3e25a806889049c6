package dev.tasuki.cli.local;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.json.Json;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/**
 * A run that has ended, as its folder has it.
 *
 * @param result what {@code --output json} printed
 * @param answers those that it was given, each as {@code DIGEST=WORD}
 */
record FinishedRun(
    Path folder, RunState state, Instant ended, String result, List<String> answers) {
  /** Throws {@link IllegalArgumentException} if the result is damaged. */
  static FinishedRun of(Path folder, String result, List<String> answers) {
    JsonNode run = Json.read(result, JsonNode.class).required("run");
    return new FinishedRun(
        folder,
        Json.convert(run.required("state"), RunState.class),
        Json.convert(run.required("ended"), Instant.class),
        result,
        answers);
  }

  /** Whether the command only repeats an answer after which the run has ended well. */
  boolean hasFulfilled(ReplyOptions reply) {
    return state.good()
        && reply.digits().isPresent()
        && answers.stream()
            .anyMatch(it -> it.startsWith(reply.digits().get()) && it.endsWith("=" + reply.word()));
  }
}
