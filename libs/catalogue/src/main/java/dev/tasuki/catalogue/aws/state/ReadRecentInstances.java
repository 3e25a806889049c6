package dev.tasuki.catalogue.aws.state;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.aws.CallAws;
import java.time.Instant;
import java.util.List;

/**
 * {@code aws.ec2.recent-instances}: running instances that were started lately, and whether each
 * may be stopped.
 */
public final class ReadRecentInstances {

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("aws.ec2.recent-instances", Input.class, Output.class)
          .summary(
              "Lists the running instances of some types that were started lately, and says which must not be stopped.")
          .onAccount()
          .iam("ec2:DescribeInstances")
          .manual(
              "aws ec2 describe-instances --filters Name=instance-state-name,Values=running Name=instance-type,Values=${input.types.join(\",\")}")
          .build();

  private ReadRecentInstances() {}

  public record Input(
      @Describe(value = "The instance types.", example = "[ p3.8xlarge ]")
          @Bounds(min = "1", max = "200")
          List<String> types,
      @Describe(
              value = "Only instances that were started since then.",
              example = "2026-11-22T09:00:00Z")
          Instant since,
      @SameAs(CallAws.Input.class) String region) {
    public Input {
      types = List.copyOf(types);
    }
  }

  @TypeName("aws.ReadRecentInstances.Output")
  public record Output(
      @Describe(
              value = "The instances that were found.",
              example = "[ { id: i-0123456789abcdef0 } ]")
          @Bounds(max = "1000")
          List<Instance> instances) {
    public Output {
      instances = List.copyOf(instances);
    }
  }

  /** One running instance. */
  @TypeName("aws.ReadRecentInstances.Instance")
  public record Instance(
      @Describe(value = "Its id.", example = "i-0123456789abcdef0") @Bounds(max = "30") String id,
      @Describe(
              value = "Its id, type and name, to be shown.",
              example = "i-0123456789abcdef0 p3.8xlarge test")
          @Bounds(max = "350")
          String text,
      @Describe(value = "Its Auto Scaling group; empty if it has none.", example = "web")
          @Bounds(max = "256")
          String group,
      @Describe(
              value =
                  "It cannot be stopped, would be replaced, is tagged as production or to be kept, or is older and was only restarted.",
              example = "false")
          boolean spared) {}
}
