package dev.tasuki.activities.aws.action.trail;

import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.aws.VerifyTrail.Input;
import dev.tasuki.catalogue.aws.VerifyTrail.Output;
import dev.tasuki.values.message.Text;
import java.util.Map;
import java.util.Optional;

/** Verifies one day of a trail. The logs are only hashed, and none of their content leaves it. */
public record VerifyTrailHandler(AwsSteps steps) implements ReadingHandler<Input, Output> {
  private static final int SHOWN = 4;
  private static final int LISTED = 100;

  @Override
  public Output read(Input input, Attempt attempt) {
    AwsStep step = steps.of(attempt);
    TrailDay day = TrailDay.of(input.folder());
    Optional<TrailRetention> retention =
        step.find(
                AwsCall.of(
                    "s3", "GetBucketLifecycleConfiguration", Map.of("bucket", input.bucket())),
                "NoSuchLifecycleConfiguration")
            .flatMap(lifecycle -> TrailRetention.of(lifecycle, day));
    Optional<DayVerification.Result> result = DayVerification.of(step, input.bucket(), day);
    return new Output(
        result.map(found -> verdict(found, day)).orElse("unsigned"),
        result.map(VerifyTrailHandler::summary).orElse(Text.of("digest.none")),
        result.stream()
            .flatMap(found -> found.problems().stream())
            .limit(LISTED)
            .map(Text::english)
            .toList(),
        retention.filter(kept -> kept.days() < input.retentionDays()).isPresent(),
        retention.map(kept -> kept.against(input.retentionDays())).orElse(Text.of("digest.kept")));
  }

  private static String verdict(DayVerification.Result result, TrailDay day) {
    if (!result.problems().isEmpty()) {
      return "invalid";
    }
    return result.until().isBefore(day.next().start()) ? "incomplete" : "valid";
  }

  private static Text summary(DayVerification.Result result) {
    return result.problems().isEmpty()
        ? Text.of("digest.valid", result.logs(), result.until())
        : Text.of(
            "digest.invalid",
            result.problems().size(),
            Text.join(" ", result.problems().stream().limit(SHOWN).toList()));
  }
}
