package dev.tasuki.catalogue.aws.state;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.aws.CallAws;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;

/** {@code aws.backup.restore-access}: whether the policy of a backup vault denies a restore. */
public final class ReadRestoreAccess {

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("aws.backup.restore-access", Input.class, Output.class)
          .summary("Checks whether the access policy of a backup vault denies a restore.")
          .onAccount()
          .iam("backup:GetBackupVaultAccessPolicy")
          .manual("aws backup get-backup-vault-access-policy --backup-vault-name ${input.vault}")
          .build();

  private ReadRestoreAccess() {}

  public record Input(
      @Describe(value = "The name of the backup vault.", example = "aws/efs/automatic-backup-vault")
          @Bounds(pattern = "[-\\w./]{0,100}")
          String vault,
      @Describe(
              value = "The ARN of the recovery point to restore.",
              example = "arn:aws:backup:eu-west-1:111122223333:recovery-point:1")
          @Bounds(max = "2048")
          String recoveryPoint,
      @SameAs(CallAws.Input.class) String region) {}

  @TypeName("aws.ReadRestoreAccess.Output")
  public record Output(
      @Describe(
              value =
                  "`denied` if the policy denies it to everyone; `unknown` if that depends on the caller or a condition, or the policy could not be read; otherwise `not-denied`.",
              example = "denied")
          @Bounds(max = "20")
          String access,
      @Describe(
              value = "What to do about it; empty for `not-denied`.",
              example = "{ en: Edit the policy }")
          @BothLanguages
          Text advice) {}
}
