package dev.tasuki.activities.aws.action.ec2;

import dev.tasuki.activities.aws.action.AwsHandler;
import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.action.AwsTags;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.dispatch.CleaningHandler;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.aws.procedure.IsolateInstance;
import dev.tasuki.catalogue.aws.procedure.IsolateInstance.Input;
import dev.tasuki.catalogue.aws.procedure.IsolateInstance.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Saves the security groups of each interface in its tags, then replaces them. */
public final class IsolateInstanceHandler extends AwsHandler<Input, Output>
    implements CleaningHandler<Input> {
  /** For open rules to reach the host, and for live connections to send a packet under them. */
  private static final Duration OPEN = Duration.ofSeconds(10);

  /** Notes the VPC whose group has not been open for that long yet, and so is opened again. */
  private static final String CUTTING = "cutting";

  public IsolateInstanceHandler(AwsSteps steps) {
    super(steps);
  }

  @Override
  protected Prepared<Output> prepare(Input input, AwsStep step) {
    String id = input.instanceId();
    AwsAnswer instance =
        step.one(
            AwsCall.of("ec2", "DescribeInstances", Map.of("instanceIds", List.of(id))),
            "reservations.instances",
            id);
    List<InstanceInterface> all = InstanceInterface.of(id, step);
    List<InstanceInterface> left = all.stream().filter(one -> !one.isolated()).toList();
    left.forEach(one -> step.plan(one.moveTo(one.groups())));
    Map<String, List<String>> groups = InstanceInterface.usualGroups(all);
    return Prepared.inSteps(
        Map.of(IsolateInstance.GROUPS, groups),
        () -> effects(input, step, instance, left),
        () -> {
          step.rehearse();
          left.stream()
              .filter(one -> !one.inIsolationGroup() && !one.saved().equals(one.groups()))
              .forEach(one -> step.change(one.save()));
          for (IsolationGroup group : IsolationGroup.of(step, id, all)) {
            isolate(
                input,
                step,
                group,
                all.stream().filter(one -> one.vpc().equals(group.vpc())).toList());
          }
          step.await(
              id,
              IsolationGroup.PATIENCE,
              () ->
                  Optional.of(InstanceInterface.of(id, step))
                      .filter(now -> isolated(now, groups.keySet())));
          return step.outcome(new Output(step.sent(), groups));
        });
  }

  @Override
  public void cleanUp(Input input, Attempt attempt) {
    AwsStep step = step(attempt);
    step.leftOpen()
        .ifPresent(vpc -> new IsolationGroup(step, input.instanceId(), vpc).closeUnfenced());
  }

  private static void isolate(
      Input input, AwsStep step, IsolationGroup group, List<InstanceInterface> interfaces) {
    List<String> only = List.of(group.create());
    List<InstanceInterface> left = interfaces.stream().filter(one -> !one.isolated()).toList();
    boolean uncut = !left.isEmpty() || step.notes().text(CUTTING).equals(group.vpc());
    if (!input.cutConnections() || !uncut) {
      group.close();
      left.forEach(one -> step.change(one.moveTo(only)));
      return;
    }
    step.note(CUTTING, group.vpc());
    group.open(interfaces.stream().anyMatch(InstanceInterface::ipv6));
    step.say(Text.of("isolation.still-open", only.getFirst()));
    left.forEach(one -> step.change(one.moveTo(only)));
    step.pause(OPEN);
    step.note(CUTTING, "");
    group.close();
  }

  private static boolean isolated(List<InstanceInterface> now, Set<String> approved) {
    for (InstanceInterface one : now) {
      if (!one.isolated() && !approved.contains(one.id())) {
        throw new RunbookException(
            RunbookError.TARGET_CONFLICT, Text.of("isolation.new-interface", one.id()));
      }
    }
    return now.stream().allMatch(InstanceInterface::isolated);
  }

  private static List<Text> effects(
      Input input, AwsStep step, AwsAnswer instance, List<InstanceInterface> left) {
    if (left.isEmpty() && step.notes().text(CUTTING).isEmpty()) {
      return List.of(AwsStep.already(input.instanceId()));
    }
    List<Text> effects = new ArrayList<>();
    effects.add(
        input.cutConnections()
            ? Text.of("isolate.opens-first")
            : Text.of("isolate.connections-stay"));
    if (AwsTags.read(instance, "tags").containsKey("aws:autoscaling:groupName")) {
      effects.add(Text.of("isolate.auto-scaling"));
    }
    left.forEach(one ->
        effects.add(Text.of("isolate.interface", one.id(), String.join(", ", one.groups()))));
    return List.copyOf(effects);
  }
}
