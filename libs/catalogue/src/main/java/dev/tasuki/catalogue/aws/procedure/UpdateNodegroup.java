package dev.tasuki.catalogue.aws.procedure;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.aws.AwsTimes;
import java.time.Duration;
import java.util.Optional;

/** {@code aws.eks.update-nodegroup}: EKS drains and replaces every node of the group. */
public final class UpdateNodegroup {
  public static final ActionContract<Input, UpdateCluster.Output> CONTRACT =
      ActionContract.change("aws.eks.update-nodegroup", Input.class, UpdateCluster.Output.class)
          .summary("Updates a managed node group of EKS and waits until its nodes are replaced.")
          .onAccount()
          .risk(Risk.DANGEROUS)
          .repeat(Repeat.SAFE)
          .timing(AwsTimes.waitingUpTo(Duration.ofHours(12)))
          .iam(
              "eks:ListUpdates",
              "eks:DescribeUpdate",
              "eks:DescribeNodegroup",
              "eks:UpdateNodegroupVersion")
          .approvalRestsOn(UpdateCluster.CREATED, UpdateCluster.VERSION)
          .manual(
              "aws eks update-nodegroup-version --cluster-name ${input.cluster} --nodegroup-name ${input.nodegroup} --kubernetes-version ${input.version}")
          .build();

  private UpdateNodegroup() {}

  public record Input(
      @SameAs(UpdateCluster.Input.class) String cluster,
      @Describe(value = "Name of the managed node group.", example = "workers")
          @Targets
          @Bounds(pattern = AwsPatterns.EKS_NAME)
          String nodegroup,
      @SameAs(UpdateCluster.Input.class) String version,
      @Describe(
              value =
                  "The release of the AMI; without it, a group of another version gets the newest.",
              example = "1.34.1-20261101")
          @Bounds(pattern = AwsPatterns.RELEASE)
          Optional<String> releaseVersion,
      @Describe(value = "End pods even if a disruption budget forbids it.", example = "false")
          @Preset("false")
          boolean force,
      @Describe(value = "How long to wait for its end.", example = "3h")
          @Preset("3h")
          @Bounds(min = "1m", max = "12h")
          Duration within) {}
}
