package dev.tasuki.catalogue.aws;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.Timing;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindingDetails;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;

/** {@code aws.rds.diagnose}: what an RDS or Aurora database is short of. */
public final class DiagnoseDatabase {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("aws.rds.diagnose", Input.class, Output.class)
          .summary(
              "Finds what an RDS or Aurora database is short of, and which statements load it.")
          .onAccount()
          .timing(Timing.ofRead().lasting(Duration.ofMinutes(1), Duration.ofMinutes(2)))
          .iam(
              "cloudwatch:GetMetricData",
              "pi:DescribeDimensionKeys",
              "rds:DescribeDBClusters",
              "rds:DescribeDBInstances",
              "rds:DescribeEvents")
          .manual("aws rds describe-db-instances --db-instance-identifier ${input.database}")
          .build();

  private DiagnoseDatabase() {}

  public record Input(
      @Describe(value = "The identifier of a DB instance or DB cluster.", example = "orders")
          @Bounds(pattern = "[A-Za-z][-A-Za-z0-9]{0,62}")
          String database,
      @Describe(
              value = "The CloudWatch metric that raised the alarm, if any.",
              example = "FreeStorageSpace")
          @Preset("")
          @Bounds(max = "255")
          String metric,
      @Describe(value = "By how many percent storage that is short should grow.", example = "50")
          @Preset("25")
          @Bounds(min = "10", max = "100")
          int growPercent,
      @SameAs(CallAws.Input.class) String region) {}

  @TypeName("aws.DiagnoseDatabase.Output")
  public record Output(
      @Describe(
              value =
                  "The most urgent first. An empty list does not prove health. Later releases may add kinds.",
              example = "[ storage ]")
          @Bounds(max = "16")
          List<Kind> causes,
      @Describe(
              value =
                  "The causes with what to do, and what could not be read, to be shown as it is.",
              example = "{ en: orders has 3 of 100 GiB free. }")
          @BothLanguages
          Text finding,
      @Describe(
              value = "The instance that has the first cause; otherwise the writer.",
              example = "orders-1")
          @Bounds(max = "63")
          String instance,
      @Describe(value = "Its DB cluster; empty for none.", example = "orders") @Bounds(max = "63")
          String cluster,
      @Describe(
              value = "How its storage should grow.",
              example = "{ possible: true, from: 100, to: 125 }")
          Growth growth,
      @Describe(
              value = "The same finding in parts, which the run keeps and shows as a card.",
              example = "{ causes: [ { object: orders } ] }")
          FindingDetails details) {
    public Output {
      causes = List.copyOf(causes);
    }
  }

  /** The parameters of {@code ModifyDBInstance}. */
  @TypeName("aws.DiagnoseDatabase.Growth")
  public record Growth(
      @Describe(
              value = "Storage is short, and nothing is known that forbids growing it now.",
              example = "true")
          boolean possible,
      @Describe(value = "The present size in GiB.", example = "100") long from,
      @Describe(value = "The new size in GiB.", example = "125") long to,
      @Describe(value = "The IOPS that RDS needs with the new size; 0 to send none.", example = "0")
          long iops,
      @Describe(
              value = "The new limit of storage autoscaling in GiB; 0 if it can stay.",
              example = "0")
          long autoscalingLimit) {}

  /** The kinds of cause, the most urgent first. */
  public enum Kind {
    @JsonProperty("unavailable")
    UNAVAILABLE,
    @JsonProperty("storage")
    STORAGE,
    @JsonProperty("local-storage")
    LOCAL_STORAGE,
    @JsonProperty("transaction-ids")
    TRANSACTION_IDS,
    @JsonProperty("replication-stopped")
    REPLICATION_STOPPED,
    @JsonProperty("locks")
    LOCKS,
    @JsonProperty("connections")
    CONNECTIONS,
    @JsonProperty("cpu")
    CPU,
    @JsonProperty("memory")
    MEMORY,
    @JsonProperty("io")
    IO,
    @JsonProperty("replica-lag")
    REPLICA_LAG,
    @JsonProperty("long-transaction")
    LONG_TRANSACTION
  }
}
