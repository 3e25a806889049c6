package dev.tasuki.aws.action;

import dev.tasuki.activity.Attempt;
import dev.tasuki.aws.call.AwsCalls;
import java.time.InstantSource;

/** What every typed hand is made with. */
public record AwsSteps(AwsCalls aws, InstantSource clock) {
  public AwsStep of(Attempt attempt) {
    return new AwsStep(aws, attempt, clock);
  }
}
