package dev.tasuki.activities.aws.action.ec2;

import dev.tasuki.activities.aws.action.AwsHandler;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.aws.procedure.IsolateInstance;
import dev.tasuki.catalogue.aws.procedure.IsolateInstance.Output;
import dev.tasuki.catalogue.aws.procedure.ReleaseInstance.Input;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Takes back an isolation from whatever point it has reached. */
public final class ReleaseInstanceHandler extends AwsHandler<Input, Output> {
  public ReleaseInstanceHandler(AwsSteps steps) {
    super(steps);
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    List<InstanceInterface> all = InstanceInterface.of(input.instanceId(), step);
    List<Text> effects = new ArrayList<>();
    List<AwsCall> moves = new ArrayList<>();
    for (InstanceInterface one :
        all.stream().filter(InstanceInterface::inIsolationGroup).toList()) {
      if (one.saved().isEmpty()) {
        throw new RunbookException(
            RunbookError.TARGET_INVALID, Text.of("release.no-tag", one.id()));
      }
      moves.add(step.plan(one.moveTo(one.saved())));
      effects.add(Text.of("isolate.released", one.id(), String.join(", ", one.saved())));
    }
    Map<String, List<String>> groups = InstanceInterface.usualGroups(all);
    return Prepared.inSteps(
        Map.of(IsolateInstance.GROUPS, groups),
        () -> effects.isEmpty() ? List.of(AwsStep.already(input.instanceId())) : effects,
        () -> {
          moves.forEach(step::change);
          step.await(
              input.instanceId(),
              IsolationGroup.PATIENCE,
              () ->
                  Optional.of(InstanceInterface.of(input.instanceId(), step))
                      .filter(now -> now.stream().noneMatch(InstanceInterface::inIsolationGroup)));
          all.stream()
              .filter(one -> !one.saved().isEmpty())
              .forEach(one -> step.change(one.forget()));
          IsolationGroup.of(step, input.instanceId(), all).forEach(IsolationGroup::delete);
          return step.outcome(new Output(step.sent(), groups));
        });
  }
}
