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
import dev.tasuki.catalogue.Variant;
import dev.tasuki.catalogue.aws.AwsTimes;
import java.time.Duration;
import java.util.List;

/**
 * {@code aws.rds.cut-over}: swaps databases with two renames. Progress is inferred from which of
 * the three names exist, so it can resume or roll back from any point.
 */
public final class CutOverDatabase {
  /** Approval fact: resource id of the database that loses the name. */
  public static final String OUTGOING = "outgoing";

  /** Approval fact: resource id of the database that gets it. */
  public static final String INCOMING = "incoming";

  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.change("aws.rds.cut-over", Input.class, Output.class)
          .summary(
              "Gives the name and endpoint of a database to its replacement, and keeps the old one under another name.")
          .onAccount()
          .risk(Risk.DANGEROUS)
          .repeat(Repeat.SAFE)
          .timing(AwsTimes.waitingUpTo(Duration.ofHours(2)))
          .iam(
              "rds:DescribeDBInstances",
              "rds:ModifyDBInstance",
              "rds:DescribeDBClusters",
              "rds:ModifyDBCluster")
          .approvalRestsOn(OUTGOING, INCOMING)
          .manual(
              "aws rds modify-db-instance --db-instance-identifier ${input.name} --new-db-instance-identifier ${input.retired} --apply-immediately",
              "aws rds modify-db-instance --db-instance-identifier ${input.replacement} --new-db-instance-identifier ${input.name} --apply-immediately")
          .inverse(
              Inverse.ByAction.of("aws.rds.cut-over", "kind", "name", "within")
                  .swapping("replacement", "retired")
                  .askedFor())
          .variants(
              "kind",
              List.of(
                  Variant.when("kind", "instance")
                      .iam("rds:DescribeDBInstances", "rds:ModifyDBInstance"),
                  Variant.when("kind", "cluster")
                      .iam("rds:DescribeDBClusters", "rds:ModifyDBCluster")
                      .manual(
                          "aws rds modify-db-cluster --db-cluster-identifier ${input.name} --new-db-cluster-identifier ${input.retired} --apply-immediately",
                          "aws rds modify-db-cluster --db-cluster-identifier ${input.replacement} --new-db-cluster-identifier ${input.name} --apply-immediately")))
          .build();

  private CutOverDatabase() {}

  public record Input(
      @SameAs(RestoreDatabase.Input.class) String kind,
      @Describe(value = "The name that clients connect to.", example = "shop")
          @Targets
          @Bounds(pattern = AwsPatterns.DATABASE)
          String name,
      @Describe(value = "The database that gets this name.", example = "shop-restored")
          @Targets
          @Bounds(pattern = AwsPatterns.DATABASE)
          String replacement,
      @Describe(value = "The name under which the old database is kept.", example = "shop-old")
          @Targets
          @Bounds(pattern = AwsPatterns.DATABASE)
          String retired,
      @Describe(value = "How long to wait for its end.", example = "30m")
          @Preset("30m")
          @Bounds(min = "1m", max = "2h")
          Duration within) {}

  @TypeName("aws.procedure.CutOverDatabase.Output")
  public record Output(
      @Describe(value = "False if it was so already.", example = "true") boolean changed,
      @SameAs(RestoreDatabase.Output.class) String endpoint) {}
}
