package dev.tasuki.activities.aws.diagnosis;

import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.aws.DiagnoseAws;
import dev.tasuki.diagnosis.aws.AwsFacts;
import dev.tasuki.diagnosis.aws.AwsRules;
import dev.tasuki.values.message.Text;
import java.time.InstantSource;

/**
 * Asks Health, CloudTrail and CloudWatch, and applies the rules. An error that one of them answers
 * with is named in the finding; if AWS cannot be reached at all, the step fails.
 */
public record DiagnoseAwsHandler(AwsCalls aws, InstantSource clock)
    implements ReadingHandler<DiagnoseAws.Input, DiagnoseAws.Output> {
  @Override
  public DiagnoseAws.Output read(DiagnoseAws.Input input, Attempt attempt) {
    TrailLookups trail = new TrailLookups(aws, attempt, clock, input.recent());
    HealthLookups health = new HealthLookups(aws, attempt);
    health.ask(input.resources());
    input.resources().forEach(trail::ask);
    CloudWatchLookups metrics = new CloudWatchLookups(aws, attempt, clock.instant());
    metrics.ask(input.resources());
    return AwsRules.judge(
        input.resources(),
        new AwsFacts(
            trail.changes(),
            health.events(),
            trail.gaps(),
            health.gaps(),
            metrics.series(),
            metrics.gaps()),
        clock.instant());
  }

  static Text refusal(String service, AwsError e) {
    return Text.of(
        "aws-side.refused", service, e.code().isEmpty() ? "HTTP " + e.status() : e.code());
  }
}
