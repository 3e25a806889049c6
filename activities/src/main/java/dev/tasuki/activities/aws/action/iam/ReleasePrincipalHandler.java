package dev.tasuki.activities.aws.action.iam;

import dev.tasuki.activities.aws.action.AwsHandler;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.aws.ReleasePrincipal.Input;
import dev.tasuki.catalogue.aws.ReleasePrincipal.Output;
import dev.tasuki.values.message.Text;
import java.util.List;

/** Deletes the policy that contains a user or role for one incident. */
public final class ReleasePrincipalHandler extends AwsHandler<Input, Output> {
  public ReleasePrincipalHandler(AwsSteps steps) {
    super(steps);
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    ContainedPrincipal principal =
        new ContainedPrincipal(input.principal(), input.incident(), step);
    if (!principal.contained()) {
      return Prepared.nothing(
          principal.facts(),
          List.of(AwsStep.already(input.principal())),
          new Output(step.sent()),
          step.sent());
    }
    AwsCall delete = step.plan(principal.onPolicy("Delete"), input::principal);
    return Prepared.change(
        principal.facts(),
        List.of(Text.of("principal.released", input.principal(), principal.policy())),
        () -> {
          step.tryChange(delete, "NoSuchEntity");
          return new Output(true);
        });
  }
}
