package dev.tasuki.activities.aws.action.eks;

import dev.tasuki.activities.aws.action.AwsHandler;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.aws.procedure.UpdateAddon;
import dev.tasuki.catalogue.aws.procedure.UpdateAddon.Input;
import dev.tasuki.catalogue.aws.procedure.UpdateCluster.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Moves an add-on from one version to another. */
public final class UpdateAddonHandler extends AwsHandler<Input, Output> {
  private static final String ROLE = "serviceAccountRoleArn";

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
    AwsCall update =
        AwsCall.of("eks", "UpdateAddon", named)
            .with("addonVersion", input.version())
            .with("resolveConflicts", input.overwrite() ? "OVERWRITE" : "PRESERVE");
    List<Text> effects = new ArrayList<>();
    // An update that does not name the role takes it away. Pod Identity associations stay.
    String role = addon.text(ROLE);
    if (!role.isEmpty()) {
      update = update.with(ROLE, role);
      effects.add(Text.of("eks.addon.keeps-role", role));
    }
    if (input.overwrite()) {
      effects.add(Text.of("eks.addon.overwrites"));
    }
    // The approvals of a run that an earlier release began never hold the role.
    boolean roleIsFact =
        step.call().approvedFacts().map(facts -> facts.containsKey(UpdateAddon.ROLE)).orElse(true);
    return new EksUpdate(
            step,
            input.addon(),
            Map.of("name", input.cluster(), "addonName", input.addon()),
            addon,
            present,
            present.equals(input.version()),
            input.version())
        .by(
            update,
            roleIsFact ? Map.of(UpdateAddon.ROLE, role) : Map.of(),
            effects,
            input.within());
  }
}
