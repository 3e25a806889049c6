package dev.tasuki.catalogue.aws.procedure;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.aws.AwsTimes;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * {@code aws.ec2.isolate-instance}: the groups from before stand in tags of each interface, so that
 * any later run can release it. Branch interfaces of pods are included.
 */
public final class IsolateInstance {
  /** Approval fact: each interface with the security groups that it has when it is not isolated. */
  public static final String GROUPS = "groups";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("aws.ec2.isolate-instance", Input.class, Output.class)
          .summary(
              "Moves every network interface of an instance into a security group that allows nothing.")
          .onAccount()
          .risk(Risk.DANGEROUS)
          .repeat(Repeat.SAFE)
          .timing(AwsTimes.waitingUpTo(Duration.ofMinutes(10)))
          .dryRun(Fidelity.PERMISSION_ONLY)
          .iam(
              "ec2:DescribeInstances",
              "ec2:DescribeNetworkInterfaces",
              "ec2:DescribeSecurityGroups",
              "ec2:ModifyNetworkInterfaceAttribute",
              "ec2:RevokeSecurityGroupIngress",
              "ec2:RevokeSecurityGroupEgress",
              "ec2:CreateSecurityGroup",
              "ec2:CreateTags",
              "ec2:AuthorizeSecurityGroupIngress",
              "ec2:AuthorizeSecurityGroupEgress")
          .approvalRestsOn(GROUPS)
          .manual(
              "aws ec2 describe-network-interfaces --filters Name=attachment.instance-id,Values=${input.instanceId}",
              "aws ec2 modify-network-interface-attribute --network-interface-id INTERFACE --groups GROUP_WITHOUT_RULES")
          .inverse(Inverse.ByAction.of("aws.ec2.release-instance", "instanceId").askedFor())
          .build();

  private IsolateInstance() {}

  public record Input(
      @Describe(value = "Id of the EC2 instance.", example = "i-0123456789abcdef0")
          @Targets
          @Bounds(pattern = AwsPatterns.INSTANCE)
          String instanceId,
      @Describe(
              value =
                  "Whether all traffic is allowed for a moment first, which ends open connections,"
                      + " except those through a NAT gateway, a Network Load Balancer, PrivateLink or similar.",
              example = "true")
          boolean cutConnections) {}

  @TypeName("aws.procedure.IsolateInstance.Output")
  public record Output(
      @Describe(value = "False if it was so already.", example = "true") boolean changed,
      @Describe(
              value = "The security groups that each interface had before the isolation.",
              example = "{ eni-0123456789abcdef0: [ sg-0123456789abcdef0 ] }")
          @Bounds(max = "200")
          Map<String, List<String>> groups) {
    public Output {
      groups = Collections.unmodifiableSortedMap(new TreeMap<>(groups));
    }
  }
}
