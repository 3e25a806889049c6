package dev.tasuki.catalogue.aws;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;
import java.time.Instant;

/**
 * {@code aws.iam.activate-access-key}: sets the key Active. Whoever has stolen it can use it again.
 */
public final class ActivateAccessKey {
  /** Approval fact: whether the key is Active or Inactive. */
  public static final String STATUS = "status";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("aws.iam.activate-access-key", Input.class, Output.class)
          .summary("Makes an access key that was deactivated useful again.")
          .onAccount()
          .risk(Risk.DANGEROUS)
          .repeat(Repeat.SAFE)
          .timing(AwsTimes.OF_SEVERAL_REQUESTS)
          .undoneBy("aws.iam.deactivate-access-key", "accessKeyId", "user")
          .dryRun(Fidelity.PERMISSION_ONLY)
          .iam(
              "iam:GetUser",
              "iam:ListAccessKeys",
              "iam:GetAccessKeyLastUsed",
              "iam:UpdateAccessKey",
              "iam:SimulatePrincipalPolicy")
          .approvalRestsOn(STATUS)
          .manual(
              "aws iam update-access-key --access-key-id ${input.accessKeyId} --user-name ${input.user} --status Active")
          .build();

  private ActivateAccessKey() {}

  public record Input(
      @SameAs(DeactivateAccessKey.Input.class) String accessKeyId,
      @SameAs(DeactivateAccessKey.Input.class) String user) {}

  @TypeName("aws.ActivateAccessKey.Output")
  public record Output(
      @Describe(value = "False if it was so already.", example = "true") boolean changed,
      @SameAs(DeactivateAccessKey.Output.class) Instant lastUsed,
      @SameAs(DeactivateAccessKey.Output.class) String lastUsedService) {}
}
