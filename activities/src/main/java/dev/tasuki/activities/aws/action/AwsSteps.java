package dev.tasuki.activities.aws.action;

import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.handler.Attempt;
import java.time.InstantSource;

/** The dependencies shared by all typed AWS handlers. */
public record AwsSteps(AwsCalls aws, InstantSource clock) {
  public AwsStep of(Attempt attempt) {
    return new AwsStep(aws, attempt, clock);
  }
}
