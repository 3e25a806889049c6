package dev.tasuki.catalogue.aws.procedure;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.aws.AwsTimes;
import java.time.Duration;

/** {@code aws.eks.update-addon}: {@code TARGET_INVALID} if it has neither of the two versions. */
public final class UpdateAddon {
  /** The IAM role that the update passes on; empty if the add-on has none. */
  public static final String ROLE = "role";

  public static final ActionContract<Input, UpdateCluster.Output> CONTRACT =
      ActionContract.change("aws.eks.update-addon", Input.class, UpdateCluster.Output.class)
          .summary("Updates an add-on of EKS and waits until the update has ended.")
          .onAccount()
          .risk(Risk.DISRUPTIVE)
          .repeat(Repeat.SAFE)
          .timing(AwsTimes.waitingUpTo(Duration.ofHours(12)))
          .iam(
              "eks:ListUpdates",
              "eks:DescribeUpdate",
              "eks:DescribeAddon",
              "eks:UpdateAddon",
              "iam:PassRole")
          .approvalRestsOn(UpdateCluster.CREATED, UpdateCluster.VERSION, ROLE)
          .manual(
              "aws eks update-addon --cluster-name ${input.cluster} --addon-name ${input.addon} --addon-version ${input.version} --resolve-conflicts ${input.overwrite ? \"OVERWRITE\" : \"PRESERVE\"} --service-account-role-arn ITS_ROLE_IF_ANY")
          .inverse(
              Inverse.ByAction.of("aws.eks.update-addon", "cluster", "addon", "overwrite", "within")
                  .swapping("from", "version"))
          .build();

  private UpdateAddon() {}

  public record Input(
      @SameAs(UpdateCluster.Input.class) String cluster,
      @Describe(value = "Name of the EKS add-on.", example = "coredns")
          @Targets
          @Bounds(pattern = AwsPatterns.EKS_NAME)
          String addon,
      @Describe(
              value = "The version that it has, to which an undo goes back.",
              example = "v1.11.4-eksbuild.2")
          @Bounds(pattern = AwsPatterns.RELEASE)
          String from,
      @Describe(value = "The version that the add-on shall have.", example = "v1.12.1-eksbuild.2")
          @Bounds(pattern = AwsPatterns.RELEASE)
          String version,
      @Describe(
              value =
                  "Overwrite fields that were changed in the cluster; an undo does not bring them back.",
              example = "false")
          @Preset("false")
          boolean overwrite,
      @Describe(value = "How long to wait for its end.", example = "30m")
          @Preset("30m")
          @Bounds(min = "1m", max = "12h")
          Duration within) {}
}
