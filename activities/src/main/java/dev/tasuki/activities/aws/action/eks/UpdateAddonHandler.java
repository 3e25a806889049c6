package dev.tasuki.activities.aws.action.eks;

import dev.tasuki.activities.aws.action.AwsHandler;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activity.Prepared;
import dev.tasuki.catalogue.aws.procedure.UpdateAddon.Input;
import dev.tasuki.catalogue.aws.procedure.UpdateCluster.Output;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Moves an add-on from one version to another. */
public final class UpdateAddonHandler extends AwsHandler<Input, Output> {
  public UpdateAddonHandler(AwsSteps steps) {
    super(steps);
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    Map<String, String> named = Map.of("clusterName", input.cluster(), "addonName", input.addon());
    // An undo can begin while the update that it takes back still runs.
    AwsAnswer addon =
        step.await(
            input.addon(),
            input.within(),
            () ->
                Optional.of(
                        step.one(AwsCall.of("eks", "DescribeAddon", named), "addon", input.addon()))
                    .filter(one -> step.sent() || !one.text("status").equals("UPDATING")));
    String present = addon.text("addonVersion");
    if (!List.of(input.from(), input.version()).contains(present)) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("addon.other-version", input.addon(), present, input.from()));
    }
    return new EksUpdate(
            step,
            input.addon(),
            Map.of("name", input.cluster(), "addonName", input.addon()),
            addon,
            present,
            present.equals(input.version()),
            input.version())
        .by(
            AwsCall.of("eks", "UpdateAddon", named)
                .with("addonVersion", input.version())
                .with("resolveConflicts", input.overwrite() ? "OVERWRITE" : "PRESERVE"),
            input.overwrite() ? List.of(Text.of("eks.addon.overwrites")) : List.of(),
            input.within());
  }
}
