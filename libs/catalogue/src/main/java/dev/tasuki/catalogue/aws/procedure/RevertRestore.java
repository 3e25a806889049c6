package dev.tasuki.catalogue.aws.procedure;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.aws.AwsTimes;
import java.time.Duration;

/**
 * {@code aws.s3.revert-restore}: where a restored copy is still current, makes the previous state
 * current again. It deletes no version, and leaves later writes alone.
 */
public final class RevertRestore {
  public static final ActionContract<RestoreVersions.Input, RestoreVersions.Output> CONTRACT =
      ActionContract.change(
              "aws.s3.revert-restore", RestoreVersions.Input.class, RestoreVersions.Output.class)
          .summary("Takes back a recovery of S3 versions that had the same inputs.")
          .onAccount()
          .risk(Risk.DANGEROUS)
          .repeat(Repeat.SAFE)
          .timing(AwsTimes.waitingUpTo(Duration.ofHours(24)))
          .iam(
              "s3:GetBucketVersioning",
              "s3:ListBucketVersions",
              "s3:GetObject",
              "s3:GetObjectVersion",
              "s3:GetObjectVersionTagging",
              "s3:PutObject",
              "s3:PutObjectTagging",
              "s3:ListMultipartUploadParts",
              "s3:AbortMultipartUpload",
              "kms:Decrypt",
              "kms:GenerateDataKey",
              "s3:DeleteObject")
          .approvalRestsOn(RestoreVersions.OBJECTS, RestoreVersions.PLAN)
          .manual(
              "aws s3api list-object-versions --bucket ${input.bucket} --prefix ${input.prefix}",
              "aws s3api copy-object --bucket ${input.bucket} --key KEY --copy-source BUCKET/KEY?versionId=VERSION")
          .build();

  private RevertRestore() {}
}
