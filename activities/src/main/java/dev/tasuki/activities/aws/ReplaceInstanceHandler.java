package dev.tasuki.activities.aws;

import dev.tasuki.activities.aws.GroupMembers.Member;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.activities.handler.PreparingHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.kubernetes.node.Nodes;
import dev.tasuki.activities.kubernetes.view.NodeFields;
import dev.tasuki.catalogue.aws.ReplaceInstance;
import dev.tasuki.catalogue.aws.ReplaceInstance.Input;
import dev.tasuki.catalogue.aws.ReplaceInstance.Output;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.fabric8.kubernetes.api.model.Node;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Has an Auto Scaling group replace the instance behind a node. */
public final class ReplaceInstanceHandler implements PreparingHandler<Input, Output> {
  private final AwsCalls aws;
  private final GroupMembers members;
  private final Nodes nodes;

  public ReplaceInstanceHandler(AwsCalls aws, KubernetesClients clusters) {
    this.aws = aws;
    this.members = new GroupMembers(aws);
    this.nodes = new Nodes(clusters);
  }

  @Override
  public Prepared<Output> prepare(Input input, Attempt attempt) {
    Node node = nodes.get(attempt.call(), input.node());
    Member member = member(attempt, instanceOf(node));
    if (member.leaving()) {
      return Prepared.nothing(
          facts(node, member),
          List.of(Text.of("instance.gone", member.instanceId(), member.group())),
          new Output(false, member.instanceId(), member.group(), ""),
          false);
    }
    return Prepared.change(
            facts(node, member),
            List.of(
                Text.of(
                    input.decrement() ? "instance.less" : "instance.another",
                    member.instanceId(),
                    member.group())),
            () -> terminate(input, member, attempt))
        .rehearsedBy(() -> aws.rehearse(attempt, termination(input, member)));
  }

  private Output terminate(Input input, Member member, Attempt attempt) {
    attempt.progress(
        Map.of(
            ReplaceInstance.INSTANCE_ID,
            member.instanceId(),
            ReplaceInstance.GROUP,
            member.group()),
        Text.of("instance.terminating", member.instanceId(), member.group()));
    String activityId = aws.change(attempt, termination(input, member)).text("activity.activityId");
    return new Output(true, member.instanceId(), member.group(), activityId);
  }

  private AwsCall termination(Input input, Member member) {
    return AwsCall.of(
            "autoscaling",
            "TerminateInstanceInAutoScalingGroup",
            Map.of(
                "instanceId",
                member.instanceId(),
                "shouldDecrementDesiredCapacity",
                input.decrement()))
        .within(contract().timing().request());
  }

  private static SortedMap<String, Object> facts(Node node, Member member) {
    SortedMap<String, Object> facts = new TreeMap<>();
    facts.put(ReplaceInstance.NODE_UID, node.getMetadata().getUid());
    facts.put(ReplaceInstance.INSTANCE_ID, member.instanceId());
    facts.put(ReplaceInstance.GROUP, member.group());
    return facts;
  }

  /**
   * Looks at the instance that the lost attempt meant. By then its node may be gone, so the id
   * comes from the approval or the last heartbeat; that the attempt acted is only taken from AWS.
   */
  @Override
  public ProbeAnswer probe(Input input, Attempt lost) {
    ActionCall call = lost.call();
    Optional<String> known =
        remembered(call, ReplaceInstance.INSTANCE_ID)
            .or(() ->
                nodes
                    .find(call, input.node())
                    .map(NodeFields::instanceId)
                    .filter(id -> !id.isEmpty()));
    if (known.isEmpty()) {
      return new ProbeAnswer.CannotTell(Text.of("instance.node-gone", input.node()));
    }
    String instanceId = known.get();
    Optional<Member> member = members.find(lost, instanceId);
    if (member.isPresent()) {
      return member.get().leaving()
          ? happened(instanceId, member.get().group())
          : new ProbeAnswer.DidNotHappen(
              Text.of(
                  "instance.lifecycle",
                  instanceId,
                  member.get().lifecycle(),
                  member.get().group()));
    }
    return members.ended(lost, instanceId)
        ? happened(instanceId, remembered(call, ReplaceInstance.GROUP).orElse(""))
        : new ProbeAnswer.CannotTell(Text.of("instance.still-runs", instanceId));
  }

  private static ProbeAnswer happened(String instanceId, String group) {
    return new ProbeAnswer.Happened(
        new ActionAnswer(Json.tree(new Output(true, instanceId, group, "")), true));
  }

  private static Optional<String> remembered(ActionCall call, String key) {
    return Stream.of(call.approvedFacts(), call.hint())
        .flatMap(Optional::stream)
        .map(facts -> facts.get(key))
        .filter(String.class::isInstance)
        .map(String.class::cast)
        .filter(text -> !text.isEmpty())
        .findFirst();
  }

  private static String instanceOf(Node node) {
    String instanceId = NodeFields.instanceId(node);
    if (instanceId.isEmpty()) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("node.no-instance", node.getMetadata().getName()));
    }
    return instanceId;
  }

  private Member member(Attempt attempt, String instanceId) {
    ActionCall call = attempt.call();
    return members
        .find(attempt, instanceId)
        .orElseThrow(() ->
            new RunbookException(
                RunbookError.TARGET_INVALID,
                Text.of(
                    "instance.no-group",
                    instanceId,
                    call.target().account(),
                    call.target().region())));
  }
}
