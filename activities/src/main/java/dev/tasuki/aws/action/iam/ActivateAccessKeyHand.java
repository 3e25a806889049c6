package dev.tasuki.aws.action.iam;

import dev.tasuki.activity.Prepared;
import dev.tasuki.aws.action.AwsHand;
import dev.tasuki.aws.action.AwsStep;
import dev.tasuki.aws.action.AwsSteps;
import dev.tasuki.catalogue.aws.ActivateAccessKey.Input;
import dev.tasuki.catalogue.aws.ActivateAccessKey.Output;

/** Sets an access key Active. */
public final class ActivateAccessKeyHand extends AwsHand<Input, Output> {
  public ActivateAccessKeyHand(AwsSteps steps) {
    super(steps);
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    return AccessKeyChange.to("Active", input.user(), input.accessKeyId(), step, Output::new);
  }
}
