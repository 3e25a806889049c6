package dev.tasuki.catalogue.aws;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import java.time.Duration;

/**
 * {@code aws.efs.copy-access-point}: a runbook cannot tell an access point without a user from one
 * with the user 0, so it could not make the copy by {@code aws.call}.
 */
public final class CopyAccessPoint {
  /** Approval fact: the user and group as which clients work; empty if they keep their own. */
  public static final String USER = "user";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("aws.efs.copy-access-point", Input.class, Output.class)
          .summary(
              "Creates an access point of EFS with the user of another one, for a folder that exists.")
          .onAccount()
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .timing(AwsTimes.waitingUpTo(Duration.ofMinutes(5)))
          .needsNoUndo("An access point that nothing mounts changes nothing, and costs nothing.")
          .iam("elasticfilesystem:DescribeAccessPoints", "elasticfilesystem:CreateAccessPoint")
          .approvalRestsOn(USER)
          .manual(
              "aws efs create-access-point --file-system-id ITS_FILE_SYSTEM --posix-user ITS_USER --root-directory Path=${input.path}")
          .build();

  private CopyAccessPoint() {}

  public record Input(
      @Describe(value = "The access point to copy.", example = "fsap-0123456789abcdef0")
          @Targets
          @Bounds(pattern = "fsap-[0-9a-f]{8,40}")
          String accessPoint,
      @Describe(
              value = "The root of the copy. A mount fails if it does not exist.",
              example = "/restored/media")
          @Bounds(max = "100", pattern = "(/[^/]+){1,4}")
          String path) {}

  @TypeName("aws.CopyAccessPoint.Output")
  public record Output(
      @Describe(value = "The id of the copy.", example = "fsap-0fedcba9876543210")
          @Bounds(max = "64")
          String accessPoint) {}
}
