package dev.tasuki.catalogue.aws.procedure;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Inverse;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.aws.AwsTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * {@code aws.s3.restore-versions}: copies old versions on top and deletes none. The metadata of a
 * copy names the version that it covers, for the undo.
 */
public final class RestoreVersions {
  /** Approval fact: how many objects were overwritten or deleted since that time. */
  public static final String OBJECTS = "objects";

  /** Approval fact: a digest of their keys and their versions of that time. */
  public static final String PLAN = "plan";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("aws.s3.restore-versions", Input.class, Output.class)
          .summary(
              "Brings objects that were overwritten or deleted back to their versions of a point in time.")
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
              "kms:GenerateDataKey")
          .approvalRestsOn(OBJECTS, PLAN)
          .manual(
              "aws s3api list-object-versions --bucket ${input.bucket} --prefix ${input.prefix}",
              "aws s3api copy-object --bucket ${input.bucket} --key KEY --copy-source BUCKET/KEY?versionId=VERSION")
          .inverse(
              Inverse.ByAction.of("aws.s3.revert-restore", "bucket", "prefix", "time", "incident")
                  .setting("atMost", 50_000L)
                  .askedFor())
          .build();

  private RestoreVersions() {}

  public record Input(
      @Describe(value = "The bucket, which has versioning enabled.", example = "shop-orders")
          @Targets
          @Bounds(pattern = "[a-z0-9][-a-z0-9.]{1,61}[a-z0-9]")
          String bucket,
      @Describe(
              value = "What the keys begin with; empty for the whole bucket.",
              example = "orders/2026/")
          @Targets
          @Bounds(max = "1024")
          String prefix,
      @Describe(
              value = "The point in time at which the objects were good.",
              example = "2026-11-22T08:00:00Z")
          @Targets
          Instant time,
      @SameAs(SnapshotSet.Input.class) String incident,
      @Describe(value = "Refuse if more objects than these are concerned.", example = "1000")
          @Preset("1000")
          @Bounds(min = "1", max = "50000")
          long atMost) {}

  @TypeName("aws.procedure.RestoreVersions.Output")
  public record Output(
      @Describe(value = "False if it was so already.", example = "true") boolean changed,
      @Describe(value = "No object failed.", example = "true") boolean ok,
      @Describe(value = "Objects that are as asked for now.", example = "412") long done,
      @Describe(value = "Objects that S3 refused, or that somebody wrote meanwhile.", example = "0")
          long failed,
      @Describe(
              value = "The first 20 of them, each with the code of its error.",
              example = "{ orders/1.json: InvalidObjectState }")
          @Bounds(max = "20")
          Map<String, String> failures,
      @Describe(value = "Objects that have no version of that time, and stay.", example = "3")
          long newer) {
    public Output {
      failures = Collections.unmodifiableSortedMap(new TreeMap<>(failures));
    }
  }
}
