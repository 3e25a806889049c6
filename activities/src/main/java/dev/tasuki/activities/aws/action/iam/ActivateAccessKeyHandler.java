package dev.tasuki.activities.aws.action.iam;

import dev.tasuki.activities.aws.action.AwsHandler;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.aws.ActivateAccessKey.Input;
import dev.tasuki.catalogue.aws.ActivateAccessKey.Output;

/** Sets an access key Active. */
public final class ActivateAccessKeyHandler extends AwsHandler<Input, Output> {
  public ActivateAccessKeyHandler(AwsSteps steps) {
    super(steps);
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    return AccessKeyChange.to("Active", input.user(), input.accessKeyId(), step, Output::new);
  }
}
