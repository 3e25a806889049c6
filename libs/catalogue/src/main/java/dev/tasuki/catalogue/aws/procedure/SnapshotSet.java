package dev.tasuki.catalogue.aws.procedure;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.aws.AwsTimes;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * {@code aws.ec2.snapshot-set}: EC2 takes no token for it, so a repeated attempt finds the set by a
 * tag that names the step.
 */
public final class SnapshotSet {
  /** Approval fact: the volumes of the instance, sorted. */
  public static final String VOLUMES = "volumes";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("aws.ec2.snapshot-set", Input.class, Output.class)
          .summary(
              "Takes snapshots of all volumes of an instance at one moment, waits for them, and can lock them.")
          .onAccount()
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .timing(AwsTimes.waitingUpTo(Duration.ofHours(12)))
          .dryRun(Fidelity.PERMISSION_ONLY)
          .iam(
              "ec2:DescribeInstances",
              "ec2:DescribeSnapshots",
              "ec2:DescribeLockedSnapshots",
              "ec2:CreateSnapshots",
              "ec2:CreateTags",
              "ec2:LockSnapshot")
          .approvalRestsOn(VOLUMES)
          .manual(
              "aws ec2 create-snapshots --instance-specification InstanceId=${input.instanceId} --description ${input.incident}")
          .needsNoUndo("The snapshots stay as evidence.")
          .build();

  private SnapshotSet() {}

  public record Input(
      @SameAs(IsolateInstance.Input.class) String instanceId,
      @Describe(value = "The incident, which marks what is made.", example = "INC-2026-0142")
          @Targets
          @Bounds(pattern = AwsPatterns.INCIDENT)
          String incident,
      @Describe(
              value = "Days for which they are locked in governance mode; 0 for no lock.",
              example = "90")
          @Preset("0")
          @Bounds(min = "0", max = "36500")
          long lockDays,
      @Describe(value = "False goes on as soon as their moment is fixed.", example = "true")
          @Preset("true")
          boolean awaitCompletion,
      @Describe(value = "How long to wait for its end.", example = "2h")
          @Preset("2h")
          @Bounds(min = "1m", max = "12h")
          Duration within) {}

  @TypeName("aws.procedure.SnapshotSet.Output")
  public record Output(
      @Describe(
              value = "The snapshot of each volume.",
              example = "{ vol-0123456789abcdef0: snap-0123456789abcdef0 }")
          @Bounds(max = "128")
          Map<String, String> snapshots) {
    public Output {
      snapshots = Collections.unmodifiableSortedMap(new TreeMap<>(snapshots));
    }
  }
}
