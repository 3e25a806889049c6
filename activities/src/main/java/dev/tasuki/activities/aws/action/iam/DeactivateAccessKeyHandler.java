package dev.tasuki.activities.aws.action.iam;

import dev.tasuki.activities.aws.action.AwsHandler;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.aws.DeactivateAccessKey.Input;
import dev.tasuki.catalogue.aws.DeactivateAccessKey.Output;

/** Sets an access key Inactive. */
public final class DeactivateAccessKeyHandler extends AwsHandler<Input, Output> {
  public DeactivateAccessKeyHandler(AwsSteps steps) {
    super(steps);
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    return AccessKeyChange.to("Inactive", input.user(), input.accessKeyId(), step, Output::new);
  }
}
