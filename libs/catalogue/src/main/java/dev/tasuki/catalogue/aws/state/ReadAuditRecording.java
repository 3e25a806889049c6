package dev.tasuki.catalogue.aws.state;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.aws.CallAws;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;

/** {@code aws.audit.recording}: what keeps CloudTrail and AWS Config from recording. */
public final class ReadAuditRecording {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("aws.audit.recording", Input.class, Output.class)
          .summary("Checks a CloudTrail trail and the AWS Config recorder for faults.")
          .onAccount()
          .iam(
              "cloudtrail:GetEventSelectors",
              "cloudtrail:GetTrail",
              "cloudtrail:GetTrailStatus",
              "config:DescribeConfigurationRecorderStatus",
              "config:DescribeDeliveryChannels")
          .manual(
              "aws cloudtrail get-trail-status --name ${input.trail}",
              "aws configservice describe-configuration-recorder-status")
          .build();

  private ReadAuditRecording() {}

  public record Input(
      @Describe(value = "Name or ARN of the trail; left out, none is checked.", example = "main")
          @Preset("")
          @Bounds(max = "256")
          String trail,
      @Describe(
              value = "Name of the recorder, or `*` for any; left out, none is checked.",
              example = "default")
          @Preset("")
          @Bounds(max = "256")
          String recorder,
      @Describe(
              value = "The bucket to which the trail must deliver; left out, any.",
              example = "audit-logs")
          @Preset("")
          @Bounds(max = "253")
          String bucket,
      @Describe(
              value = "The trail must have validation, all regions and management events.",
              example = "true")
          @Preset("true")
          boolean baseline,
      @SameAs(CallAws.Input.class) String region) {}

  @TypeName("aws.ReadAuditRecording.Output")
  public record Output(
      @Describe(
              value =
                  "Sorted, of `channel-deleted`, `delivery-fails`, `no-management-events`, `no-validation`, `one-region`, `recorder-deleted`, `recorder-stopped`, `trail-deleted`, `trail-stopped`, `trail-unreadable` and `wrong-bucket`.",
              example = "[ trail-stopped ]")
          @Bounds(max = "11")
          List<String> faults,
      @Describe(value = "`faults`, to be shown.", example = "{ en: the trail is stopped }")
          @BothLanguages
          Text inWords,
      @Describe(
              value = "When the trail and the recorder were stopped, if they still are.",
              example = "[ 2026-11-22T09:00:00Z ]")
          @Bounds(max = "20")
          List<Instant> stops,
      @Describe(value = "The name of the recorder, also for `*`.", example = "default")
          @Bounds(max = "256")
          String recorder,
      @Describe(value = "The bucket to which the trail delivers.", example = "audit-logs")
          @Bounds(max = "253")
          String bucket,
      @Describe(
              value = "Log file validation is on; also true if no trail was read.",
              example = "true")
          boolean validates,
      @Describe(value = "Why the last delivery failed; else empty.", example = "AccessDenied")
          @Bounds(max = "300")
          String deliveryError,
      @Describe(
              value =
                  "The parameters of a `PutEventSelectors` that keeps the present selectors and adds management events.",
              example = "{ trailName: main }")
          Object selectors) {
    public Output {
      faults = List.copyOf(faults);
      stops = List.copyOf(stops);
    }
  }
}
