package dev.tasuki.catalogue.aws;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Constant;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Timing;
import java.time.Duration;
import java.util.List;

/**
 * {@code aws.athena.query}: a named query of a workgroup that limits what it may read; its values
 * are given as parameters, never as text of the query.
 */
public final class QueryAthena {
  public static final ActionContract<Input, QueryRows> CONTRACT =
      ActionContract.read("aws.athena.query", Input.class, QueryRows.class)
          .summary("Runs a prepared Athena query and waits for its rows.")
          .onAccount()
          .timing(Timing.ofRead().lasting(Duration.ofMinutes(10), Duration.ofMinutes(30)))
          .iam(
              "athena:StartQueryExecution",
              "athena:GetQueryResults",
              "athena:StopQueryExecution",
              "athena:GetPreparedStatement",
              "athena:GetQueryExecution",
              "athena:GetQueryRuntimeStatistics",
              "glue:GetDatabase",
              "glue:GetTable",
              "glue:GetPartition",
              "glue:GetPartitions",
              "s3:GetBucketLocation",
              "s3:ListBucket",
              "s3:GetObject")
          .manual(
              "aws athena start-query-execution --work-group ${input.workgroup} --query-string 'EXECUTE ${input.statement}'")
          .build();

  private QueryAthena() {}

  public record Input(
      @Describe(value = "The workgroup.", example = "incident")
          @Bounds(pattern = "[a-zA-Z0-9._-]{1,128}")
          String workgroup,
      @Describe(value = "Name of the prepared statement.", example = "activity_of_principal")
          @Constant
          @Bounds(pattern = "[a-zA-Z_][a-zA-Z0-9_@:]{0,255}")
          String statement,
      @Describe(
              value = "Its parameters, in order.",
              example = "[ \"arn:aws:iam::111122223333:role/api\" ]")
          @Preset("[]")
          @Bounds(max = "20")
          List<String> parameters) {
    public Input {
      parameters = List.copyOf(parameters);
    }
  }
}
