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
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** {@code aws.rds.database}: the writer of a database, and the replica that could take over. */
public final class ReadDatabase {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("aws.rds.database", Input.class, Output.class)
          .summary(
              "Finds the writer of a database of RDS, Aurora, DocumentDB or Neptune, and the replica that would take over.")
          .onAccount()
          .iam("cloudwatch:GetMetricData", "rds:DescribeDBClusters", "rds:DescribeDBInstances")
          .manual("aws rds describe-db-clusters --db-cluster-identifier ${input.database}")
          .build();

  private ReadDatabase() {}

  public record Input(
      @Describe(
              value =
                  "The identifier of the cluster or instance. For a member of a cluster, the cluster is read.",
              example = "orders")
          @Bounds(min = "1", max = "253")
          String database,
      @Describe(value = "The identifier is that of a cluster.", example = "true") boolean isCluster,
      @Describe(
              value = "The only replica that may take over; left out, the best one.",
              example = "orders-2")
          @Preset("")
          @Bounds(max = "253")
          String failoverTarget,
      @Describe(value = "A backup that is older counts as the risk `no-backup`.", example = "2h")
          @Bounds(min = "1m", max = "35d")
          Duration maxBackupAge,
      @SameAs(CallAws.Input.class) String region) {}

  @TypeName("aws.ReadDatabase.Output")
  public record Output(
      @Describe(value = "The cluster, or the instance that is in none.", example = "orders")
          @Bounds(max = "253")
          String name,
      @Describe(value = "`name` is that of a cluster.", example = "true") boolean isCluster,
      @Describe(value = "Its engine.", example = "aurora-postgresql") @Bounds(max = "100")
          String engine,
      @Describe(value = "Its status, as RDS names it.", example = "available") @Bounds(max = "100")
          String status,
      @Describe(value = "The member that writes. Of an instance, its zone.", example = "orders-1")
          @Bounds(max = "253")
          String writer,
      @Describe(
              value = "The status of that member or instance; empty if there is no writer.",
              example = "available")
          @Bounds(max = "100")
          String writerStatus,
      @Describe(
              value =
                  "The available reader with the lowest promotion tier, preferably in another zone than the writer. Of a Multi-AZ instance, its standby's zone. Empty if there is none.",
              example = "orders-2")
          @Bounds(max = "253")
          String failoverTarget,
      @Describe(
              value =
                  "How far `failoverTarget` is behind; -1 if CloudWatch has no data. A standby is synchronous.",
              example = "18")
          long lagMillis,
      @Describe(value = "`lagMillis`, to be shown.", example = "{ en: 18 ms behind }")
          @BothLanguages
          Text lagInWords,
      @Describe(
              value =
                  "The latest time to which it can be restored; the epoch without continuous backups.",
              example = "2026-11-22T09:00:00Z")
          Instant restorable,
      @Describe(value = "A change of version, class or storage is pending.", example = "false")
          boolean pending,
      @Describe(
              value = "Those that apply of `unknown-lag`, `no-backup` and `pending-change`.",
              example = "[ no-backup ]")
          @Bounds(max = "3")
          List<String> risks,
      @Describe(value = "Its endpoint.", example = "orders.cluster-abc.eu-west-1.rds.amazonaws.com")
          @Bounds(max = "253")
          String host,
      @Describe(value = "Its port.", example = "5432") long port) {
    public Output {
      risks = List.copyOf(risks);
    }
  }
}
