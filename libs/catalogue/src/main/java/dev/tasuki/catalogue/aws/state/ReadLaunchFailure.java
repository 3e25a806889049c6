package dev.tasuki.catalogue.aws.state;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.aws.CallAws;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;

/** {@code aws.autoscaling.launch-failure}: why the last launch of an Auto Scaling group failed. */
public final class ReadLaunchFailure {

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("aws.autoscaling.launch-failure", Input.class, Output.class)
          .summary("Finds why the last launch of an Auto Scaling group failed.")
          .onAccount()
          .iam("autoscaling:DescribeScalingActivities")
          .manual(
              "aws autoscaling describe-scaling-activities --max-items 50 --auto-scaling-group-name ${input.group}")
          .build();

  private ReadLaunchFailure() {}

  public record Input(
      @Describe(value = "The name of the Auto Scaling group to check.", example = "web")
          @Bounds(max = "255")
          String group,
      @SameAs(CallAws.Input.class) String region) {}

  @TypeName("aws.ReadLaunchFailure.Output")
  public record Output(
      @Describe(
              value = "The message of the last launch that has ended; empty if it succeeded.",
              example = "Could not launch Spot Instances.")
          @Bounds(max = "1000")
          String error,
      @Describe(
              value =
                  "One of `quota`, `spot`, `addresses`, `capacity`, `key`, `template` and `other`.",
              example = "spot")
          @Bounds(max = "20")
          String cause,
      @Describe(value = "What to do about it.", example = "{ en: Spot is short }") @BothLanguages
          Text advice) {}
}
