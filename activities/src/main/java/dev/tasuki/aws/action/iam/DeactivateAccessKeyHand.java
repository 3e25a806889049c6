package dev.tasuki.aws.action.iam;

import dev.tasuki.activity.Prepared;
import dev.tasuki.aws.action.AwsHand;
import dev.tasuki.aws.action.AwsStep;
import dev.tasuki.aws.action.AwsSteps;
import dev.tasuki.catalogue.aws.DeactivateAccessKey.Input;
import dev.tasuki.catalogue.aws.DeactivateAccessKey.Output;

/** Sets an access key Inactive. */
public final class DeactivateAccessKeyHand extends AwsHand<Input, Output> {
  public DeactivateAccessKeyHand(AwsSteps steps) {
    super(steps);
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    return AccessKeyChange.to("Inactive", input.user(), input.accessKeyId(), step, Output::new);
  }
}
