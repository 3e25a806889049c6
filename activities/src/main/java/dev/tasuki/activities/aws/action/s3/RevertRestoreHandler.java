package dev.tasuki.activities.aws.action.s3;

import dev.tasuki.activities.aws.action.AwsHandler;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.dispatch.CleaningHandler;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.aws.procedure.RestoreVersions.Input;
import dev.tasuki.catalogue.aws.procedure.RestoreVersions.Output;
import dev.tasuki.catalogue.aws.procedure.RevertRestore;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;

/** Covers each copy of a recovery by the version, or the deletion, that it covered. */
public final class RevertRestoreHandler extends AwsHandler<Input, Output>
    implements CleaningHandler<Input> {
  public RevertRestoreHandler(AwsSteps steps) {
    super(steps);
  }

  @Override
  public ActionContract<Input, Output> contract() {
    return RevertRestore.CONTRACT;
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    RecoveryPlan plan = RecoveryPlan.of(input, step);
    Text effect = Text.of("s3.reverts", plan.objects().size(), input.bucket());
    return plan.prepared(
        step,
        List.of(effect),
        object ->
            object
                .covered(input.incident(), step)
                .ifPresent(before -> {
                  if (before.isEmpty()) {
                    step.change(object.ifUnchanged(object.request("DeleteObject")));
                  } else {
                    new VersionCopy(step, object, before).make(Map.of());
                  }
                }),
        RevertRestoreHandler::whole);
  }

  /** Nobody reads the output of an undo, so the undo must fail if any object was not reverted. */
  private static void whole(Output output) {
    if (!output.ok()) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("s3.revert-failed", output.failed(), output.failures()));
    }
  }

  @Override
  public void cleanUp(Input input, Attempt attempt) {
    VersionCopy.abortUpload(step(attempt), input.bucket());
  }
}
