package dev.tasuki.activities.aws;

import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.call.AwsError;
import dev.tasuki.activities.handler.Attempt;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Looks up instances: in which group they are, and whether they run at all. */
final class GroupMembers {
  private final AwsCalls aws;

  GroupMembers(AwsCalls aws) {
    this.aws = aws;
  }

  /**
   * An instance of a group.
   *
   * @param lifecycle as Auto Scaling names it, such as {@code InService} or {@code
   *     Terminating:Wait}
   */
  record Member(String instanceId, String group, String lifecycle) {
    boolean leaving() {
      return lifecycle.startsWith("Terminat");
    }
  }

  /** Empty if the instance is in no group (any more). */
  Optional<Member> find(Attempt attempt, String instanceId) {
    return aws
        .read(
            attempt,
            AwsCall.of(
                "autoscaling",
                "DescribeAutoScalingInstances",
                Map.of("instanceIds", List.of(instanceId))))
        .items("autoScalingInstances")
        .stream()
        .filter(details -> instanceId.equals(details.text("instanceId")))
        .map(details ->
            new Member(
                instanceId, details.text("autoScalingGroupName"), details.text("lifecycleState")))
        .findFirst();
  }

  /** Whether EC2 no longer runs it: shutting down, terminated, or forgotten. */
  boolean ended(Attempt attempt, String instanceId) {
    try {
      return aws
          .read(
              attempt,
              AwsCall.of("ec2", "DescribeInstances", Map.of("instanceIds", List.of(instanceId))))
          .items("reservations.instances")
          .stream()
          .map(instance -> instance.text("state.name"))
          .allMatch(List.of("shutting-down", "terminated")::contains);
    } catch (AwsError e) {
      if (e.is("InvalidInstanceID.NotFound")) {
        return true;
      }
      throw e;
    }
  }
}
