package dev.tasuki.catalogue.aws.procedure;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.aws.AwsTimes;
import java.time.Duration;

/**
 * {@code aws.ec2.release-instance}: takes the groups from the tags that the isolation wrote, then
 * removes the tags and the isolation group.
 */
public final class ReleaseInstance {
  public static final ActionContract<Input, IsolateInstance.Output> CONTRACT =
      ActionContract.change("aws.ec2.release-instance", Input.class, IsolateInstance.Output.class)
          .summary("Gives the interfaces of an isolated instance their security groups back.")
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
              "ec2:DeleteTags",
              "ec2:DeleteSecurityGroup")
          .approvalRestsOn(IsolateInstance.GROUPS)
          .manual(
              "aws ec2 describe-network-interfaces --filters Name=attachment.instance-id,Values=${input.instanceId}",
              "aws ec2 modify-network-interface-attribute --network-interface-id INTERFACE --groups GROUPS_OF_ITS_TAGS")
          .inverse(
              Inverse.ByAction.of("aws.ec2.isolate-instance", "instanceId")
                  .setting("cutConnections", false))
          .build();

  private ReleaseInstance() {}

  public record Input(@SameAs(IsolateInstance.Input.class) String instanceId) {}
}
