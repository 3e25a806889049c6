package dev.tasuki.activities.outbound;

import dev.tasuki.activities.aws.AwsFailures;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.dispatch.NetworkFailures;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.values.message.Text;
import java.util.Map;
import java.util.function.Supplier;

/** A named system that is a service of AWS, in its own account and region. Failures name it. */
public record AwsSystem(NamedSystem system, AwsCalls aws, String service) {
  public SystemAnswer read(Attempt attempt, String operation, Map<String, ?> params) {
    return answer(() -> aws.read(attempt, call(operation, params)));
  }

  /** Fences, and sends a change once. */
  public SystemAnswer change(Attempt attempt, String operation, Map<String, ?> params) {
    return answer(() -> aws.change(attempt, call(operation, params)));
  }

  private AwsCall call(String operation, Map<String, ?> params) {
    return AwsCall.of(service, operation, params)
        .inAccount(system.required("account"))
        .inRegion(system.setting("region").orElse(""));
  }

  private SystemAnswer answer(Supplier<AwsAnswer> sending) {
    try {
      return SystemAnswer.of(system.name(), sending.get().fields());
    } catch (RuntimeException e) {
      TargetFailure how =
          new AwsFailures().read(e).or(() -> new NetworkFailures().read(e)).orElseThrow(() -> e);
      Text message = Text.of("http.aws-failed", system.name(), how.text());
      throw new SystemFailure(
          switch (how) {
            case TargetFailure.Refused refused ->
                new TargetFailure.Refused(refused.code(), message, refused.retryAfter());
            case TargetFailure.Unsent _ -> new TargetFailure.Unsent(message);
            case TargetFailure.Unanswered _ -> new TargetFailure.Unanswered(message);
          });
    }
  }
}
