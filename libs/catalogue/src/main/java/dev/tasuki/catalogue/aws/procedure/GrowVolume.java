package dev.tasuki.catalogue.aws.procedure;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.aws.AwsTimes;
import java.time.Duration;

/**
 * {@code aws.ec2.grow-volume}: raises what is lower than asked for, and lowers nothing. The file
 * system on the volume is not grown.
 */
public final class GrowVolume {
  /** Approval fact: size, IOPS and throughput before the change. */
  public static final String CAPACITY = "capacity";

  /** Approval fact: the type of the volume. */
  public static final String TYPE = "type";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("aws.ec2.grow-volume", Input.class, Output.class)
          .summary(
              "Raises size, IOPS or throughput of an EBS volume and waits until the new size can be used.")
          .onAccount()
          .risk(Risk.DISRUPTIVE)
          .repeat(Repeat.SAFE)
          .timing(AwsTimes.waitingUpTo(Duration.ofHours(6)))
          .dryRun(Fidelity.PERMISSION_ONLY)
          .iam("ec2:DescribeVolumes", "ec2:DescribeVolumesModifications", "ec2:ModifyVolume")
          .approvalRestsOn(CAPACITY, TYPE)
          .manual(
              "aws ec2 modify-volume --volume-id ${input.volumeId} --size SIZE --iops IOPS --throughput THROUGHPUT",
              "aws ec2 describe-volumes-modifications --volume-ids ${input.volumeId}")
          .build();

  private GrowVolume() {}

  public record Input(
      @Describe(value = "Id of the EBS volume.", example = "vol-0123456789abcdef0")
          @Targets
          @Bounds(pattern = "vol-[0-9a-f]{8,17}")
          String volumeId,
      @Describe(
              value = "The least size in GiB; 0 leaves it. It can never shrink again.",
              example = "200")
          @Preset("0")
          @Bounds(min = "0", max = "65536")
          long sizeGiB,
      @Describe(value = "The least IOPS; 0 leaves them.", example = "6000")
          @Preset("0")
          @Bounds(min = "0", max = "256000")
          long iops,
      @Describe(value = "The least throughput in MiB/s; 0 leaves it.", example = "250")
          @Preset("0")
          @Bounds(min = "0", max = "4000")
          long throughput,
      @Describe(value = "Refuse a size of more than so many times the present one.", example = "3")
          @Preset("3")
          @Bounds(min = "1", max = "100")
          long atMostTimes,
      @Describe(value = "How long to wait for its end.", example = "30m")
          @Preset("30m")
          @Bounds(min = "1m", max = "6h")
          Duration within) {}

  @TypeName("aws.procedure.GrowVolume.Output")
  public record Output(
      @Describe(value = "False if it was so already.", example = "true") boolean changed,
      @Describe(value = "Its size now, in GiB.", example = "200") long sizeGiB,
      @Describe(value = "Its size before, in GiB.", example = "100") long previousSizeGiB,
      @Describe(value = "Its IOPS before.", example = "3000") long previousIops,
      @Describe(value = "Its throughput before, in MiB/s.", example = "125")
          long previousThroughput) {}
}
