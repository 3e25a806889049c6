package dev.tasuki.catalogue.aws.procedure;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.aws.AwsTimes;
import java.time.Duration;

/**
 * {@code aws.eks.update-cluster}: one minor version up, or one back where EKS allows it. An update
 * to this version that is under way is waited for.
 */
public final class UpdateCluster {
  /** Approval fact: when it was made, which tells it from another of its name. */
  public static final String CREATED = "created";

  /** Approval fact: its version before the update. */
  public static final String VERSION = "version";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("aws.eks.update-cluster", Input.class, Output.class)
          .summary(
              "Updates the control plane of an EKS cluster and waits until the update has ended.")
          .onAccount()
          .risk(Risk.DANGEROUS)
          .repeat(Repeat.SAFE)
          .timing(AwsTimes.waitingUpTo(Duration.ofHours(12)))
          .iam(
              "eks:ListUpdates",
              "eks:DescribeUpdate",
              "eks:DescribeCluster",
              "eks:UpdateClusterVersion")
          .approvalRestsOn(CREATED, VERSION)
          .manual(
              "aws eks update-cluster-version --name ${input.cluster} --kubernetes-version ${input.version}",
              "aws eks describe-update --name ${input.cluster} --update-id UPDATE_ID")
          .build();

  private UpdateCluster() {}

  public record Input(
      @Describe(value = "Name of the cluster in EKS.", example = "prod-a")
          @Targets
          @Bounds(pattern = AwsPatterns.EKS_NAME)
          String cluster,
      @Describe(value = "The Kubernetes version that it shall have.", example = "1.34")
          @Bounds(pattern = AwsPatterns.MINOR_VERSION)
          String version,
      @Describe(value = "Update even if the readiness checks of EKS fail.", example = "false")
          @Preset("false")
          boolean force,
      @Describe(value = "How long to wait for its end.", example = "1h")
          @Preset("1h")
          @Bounds(min = "1m", max = "12h")
          Duration within) {}

  @TypeName("aws.procedure.UpdateCluster.Output")
  public record Output(
      @Describe(value = "False if it was so already.", example = "true") boolean changed,
      @Describe(value = "Its version before.", example = "1.33") @Bounds(max = "64")
          String previous,
      @Describe(
              value = "Id of the update; empty if none was needed.",
              example = "2f0b7a4e-6a0e-4f0e-9c0e-2f4f6d1f1c11")
          @Bounds(max = "64")
          String updateId) {}
}
