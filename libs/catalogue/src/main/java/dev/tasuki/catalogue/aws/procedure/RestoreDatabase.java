package dev.tasuki.catalogue.aws.procedure;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Constant;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.Risk;
import dev.tasuki.catalogue.Targets;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.Variant;
import dev.tasuki.catalogue.aws.AwsTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * {@code aws.rds.restore}: left to itself RDS gives a restored database the default network and
 * parameters, and a cluster no instances. This takes them from the source, which has to exist.
 */
public final class RestoreDatabase {
  /** Approval fact: the resource id of the source. */
  public static final String SOURCE_ID = "sourceId";

  /** Approval fact: what is taken over from the source. */
  public static final String SETTINGS = "settings";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("aws.rds.restore", Input.class, Output.class)
          .summary(
              "Restores a database under a new name with the settings of its source, and waits until it is available.")
          .onAccount()
          .risk(Risk.REVERSIBLE)
          .repeat(Repeat.SAFE)
          .timing(AwsTimes.waitingUpTo(Duration.ofHours(24)))
          .iam(
              "rds:DescribeDBInstances",
              "rds:DescribeDBSnapshots",
              "rds:RestoreDBInstanceToPointInTime",
              "rds:RestoreDBInstanceFromDBSnapshot",
              "rds:AddTagsToResource",
              "kms:DescribeKey",
              "kms:CreateGrant",
              "rds:DescribeDBClusters",
              "rds:DescribeDBClusterSnapshots",
              "rds:RestoreDBClusterToPointInTime",
              "rds:RestoreDBClusterFromSnapshot",
              "rds:ModifyDBCluster",
              "rds:CreateDBInstance")
          .approvalRestsOn(SOURCE_ID, SETTINGS)
          .manual(
              "aws rds restore-db-instance-to-point-in-time --source-db-instance-identifier ${input.source} --target-db-instance-identifier ${input.name} --restore-time TIME --db-subnet-group-name SUBNETS --vpc-security-group-ids GROUPS --db-parameter-group-name PARAMETERS")
          .needsNoUndo("The new database stays until somebody decides to delete it.")
          .variants(
              "kind",
              List.of(
                  Variant.when("kind", "instance")
                      .iam(
                          "rds:DescribeDBInstances",
                          "rds:DescribeDBSnapshots",
                          "rds:RestoreDBInstanceToPointInTime",
                          "rds:RestoreDBInstanceFromDBSnapshot",
                          "rds:AddTagsToResource",
                          "kms:DescribeKey",
                          "kms:CreateGrant"),
                  Variant.when("kind", "cluster")
                      .iam(
                          "rds:DescribeDBClusters",
                          "rds:DescribeDBInstances",
                          "rds:DescribeDBClusterSnapshots",
                          "rds:RestoreDBClusterToPointInTime",
                          "rds:RestoreDBClusterFromSnapshot",
                          "rds:ModifyDBCluster",
                          "rds:CreateDBInstance",
                          "rds:AddTagsToResource",
                          "kms:DescribeKey",
                          "kms:CreateGrant")
                      .manual(
                          "aws rds restore-db-cluster-to-point-in-time --source-db-cluster-identifier ${input.source} --db-cluster-identifier ${input.name} --restore-to-time TIME --db-subnet-group-name SUBNETS --vpc-security-group-ids GROUPS --db-cluster-parameter-group-name PARAMETERS",
                          "aws rds create-db-instance --db-cluster-identifier ${input.name} --db-instance-identifier ${input.name}-1 --engine ENGINE --db-instance-class CLASS")))
          .build();

  private RestoreDatabase() {}

  public record Input(
      @Describe(value = "Whether it is a DB instance or a DB cluster.", example = "instance")
          @Constant
          @Bounds(max = "8")
          String kind,
      @Describe(value = "The database whose data and settings are taken.", example = "shop")
          @Targets
          @Bounds(pattern = AwsPatterns.DATABASE)
          String source,
      @Describe(value = "Name of the new database.", example = "shop-restored")
          @Targets
          @Bounds(pattern = "[a-z][-a-z0-9]{0,59}")
          String name,
      @Describe(
              value = "The point in time; without it and without `snapshot`, the latest.",
              example = "2026-11-22T08:00:00Z")
          @Targets
          Optional<Instant> time,
      @Describe(
              value = "Name or ARN of a snapshot, in place of `time`.",
              example = "rds:shop-2026-11-22-03-10")
          @Targets
          @Bounds(min = "1", max = "512")
          Optional<String> snapshot,
      @Describe(value = "How long to wait for its end.", example = "4h")
          @Preset("4h")
          @Bounds(min = "1m", max = "24h")
          Duration within) {}

  @TypeName("aws.procedure.RestoreDatabase.Output")
  public record Output(
      @Describe(value = "Its host name.", example = "shop.c1a2b3.eu-west-1.rds.amazonaws.com")
          @Bounds(max = "255")
          String endpoint,
      @Describe(value = "Its id, which a renaming keeps.", example = "db-ABCDEFGHIJKL01234")
          @Bounds(max = "64")
          String resourceId,
      @Describe(
              value = "Settings in which it still differs from the source.",
              example = "[ monitoringInterval ]")
          @Bounds(max = "50")
          List<String> differences) {
    public Output {
      differences = List.copyOf(differences);
    }
  }
}
