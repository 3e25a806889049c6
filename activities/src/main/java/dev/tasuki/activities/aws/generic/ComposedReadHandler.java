package dev.tasuki.activities.aws.generic;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.aws.call.ErrorCodes;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.aws.ReadMetric;
import dev.tasuki.catalogue.aws.state.AwsReads;
import dev.tasuki.catalogue.aws.state.ComposedRead;
import dev.tasuki.catalogue.aws.state.ComposedRequest;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;

/** Gives a {@link ComposedRead} the real AWS. */
public record ComposedReadHandler<I extends Record, O>(
    ComposedRead<I, O> composed, AwsCalls aws, InstantSource clock)
    implements ReadingHandler<I, O> {
  @Override
  public ActionContract<I, O> contract() {
    return composed.contract();
  }

  @Override
  public O read(I input, Attempt attempt) {
    return composed.read(input, new OfAttempt(aws, clock, attempt));
  }

  private record OfAttempt(AwsCalls aws, InstantSource clock, Attempt attempt) implements AwsReads {
    @Override
    public Instant now() {
      return clock.instant();
    }

    @Override
    public JsonNode pages(ComposedRequest.Call call, String region, Map<String, ?> params) {
      AwsCall request = AwsCall.of(call.service(), call.operation(), params).inRegion(region);
      return Json.mapper().valueToTree(aws.readAll(attempt, request, call.limit()).fields());
    }

    @Override
    public ReadMetric.Output metric(ComposedRequest.Metric metric, ReadMetric.Input input) {
      return new ReadMetricHandler(aws, clock).read(input, attempt);
    }

    @Override
    public Optional<RunbookError> refusal(RuntimeException thrown) {
      return thrown instanceof AwsError error ? ErrorCodes.refusal(error) : Optional.empty();
    }
  }
}
