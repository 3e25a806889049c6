package dev.tasuki.catalogue.aws;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;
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
      @Describe(value = "Id of the key, which is no secret.", example = "AKIAIOSFODNN7EXAMPLE")
          @Targets
          @Bounds(pattern = "(AKIA|ASIA)[A-Z0-9]{12,124}")
          String accessKeyId,
      @Describe(value = "The IAM user it belongs to.", example = "deploy")
          @Targets
          @Bounds(pattern = "[A-Za-z0-9+=,.@_-]{1,64}")
          String user) {}

  public record Output(
      @Describe(value = "False if it was so already.", example = "true") boolean changed,
      @Describe(
              value = "When it was last used; the epoch for never.",
              example = "2026-11-22T08:01:30Z")
          Instant lastUsed,
      @Describe(value = "The service it was last used with; empty for none.", example = "s3")
          @Bounds(max = "64")
          String lastUsedService) {}
}
