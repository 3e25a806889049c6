package dev.tasuki.catalogue.aws;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;

/** {@code aws.audit.verify}: a file that cannot be read fails the step, since it proves nothing. */
public final class VerifyTrail {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("aws.audit.verify", Input.class, Output.class)
          .summary(
              "Verifies one day of CloudTrail's logs by their signed digests, and checks how long they are kept.")
          .onAccount()
          .timing(Timing.ofRead().lasting(Duration.ofMinutes(30), Duration.ofHours(1)))
          .iam(
              "s3:ListBucket",
              "s3:GetObject",
              "s3:GetLifecycleConfiguration",
              "cloudtrail:ListPublicKeys")
          .manual(
              "aws cloudtrail validate-logs --trail-arn TRAIL --start-time TIME --s3-bucket ${input.bucket}")
          .build();

  private VerifyTrail() {}

  public record Input(
      @Describe(value = "The bucket of the trail.", example = "audit-logs")
          @Bounds(pattern = "[a-z0-9][-a-z0-9.]{1,61}[a-z0-9]")
          String bucket,
      @Describe(
              value = "The folder of one region and day.",
              example = "AWSLogs/111122223333/CloudTrail/eu-west-1/2026/01/04/")
          @Bounds(
              max = "1000",
              pattern = "(.*/)?AWSLogs/.+/CloudTrail/[-a-z0-9]+/[0-9]{4}/[0-9]{2}/[0-9]{2}/")
          String folder,
      @Describe(
              value = "How many days the logs must be kept; 0 if that is not stated.",
              example = "365")
          @Preset("0")
          @Bounds(min = "0", max = "36500")
          long retentionDays) {}

  @TypeName("aws.VerifyTrail.Output")
  public record Output(
      @Describe(
              value =
                  "`valid`, `invalid`, `unsigned` if the day has no digest, or `incomplete` if it is valid as far as it is signed yet.",
              example = "valid")
          @Bounds(max = "10")
          String verdict,
      @Describe(
              value = "That in words, with the first problems.",
              example = "{ en: All logs are valid. }")
          @BothLanguages
          Text summary,
      @Describe(
              value =
                  "The gaps, and the files that are altered, missing or in no digest; the first 100.",
              example = "[ a.json.gz is missing. ]")
          @Bounds(max = "100")
          List<String> problems,
      @Describe(
              value = "A lifecycle rule expires logs or digests before `retentionDays`.",
              example = "false")
          boolean expiresEarly,
      @Describe(
              value = "How long they are kept, in words.",
              example = "{ en: No lifecycle rule expires them. }")
          @BothLanguages
          Text retention) {
    public Output {
      problems = List.copyOf(problems);
    }
  }
}
