package dev.tasuki.catalogue.aws.state;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.aws.ReadMetric;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** AWS, as a {@link ComposedRead} sees it. */
public interface AwsReads {
  Instant now();

  /**
   * The pages of the answer, joined. A field that AWS left out is absent or empty.
   *
   * @param region empty for the target's
   */
  JsonNode pages(ComposedRequest.Call call, String region, Map<String, ?> params);

  ReadMetric.Output metric(ComposedRequest.Metric metric, ReadMetric.Input input);

  /** What an exception of the methods above means; empty if AWS did not refuse the request. */
  Optional<RunbookError> refusal(RuntimeException thrown);

  /** As {@link #pages}, but a list that was cut is a failure. */
  default JsonNode call(ComposedRequest.Call call, String region, Map<String, ?> params) {
    JsonNode answer = pages(call, region, params);
    if (!call.firstOnly() && answer.path("truncated").asBoolean()) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("aws-state.cut", call.operation(), call.limit()));
    }
    return answer;
  }

  /** Why AWS refuses for good. Any other failure is thrown again, so that the step retries. */
  default RunbookError lastingRefusal(RuntimeException thrown) {
    return refusal(thrown)
        .filter(
            Set.of(
                    RunbookError.TARGET_DENIED,
                    RunbookError.TARGET_NOT_FOUND,
                    RunbookError.TARGET_INVALID)
                ::contains)
        .orElseThrow(() -> thrown);
  }
}
