package dev.tasuki.catalogue.aws;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.Timing;
import java.time.Duration;
import java.util.List;

/** {@code aws.logs.query}: a query that a lost attempt started is left to end by itself. */
public final class QueryLogs {
  public static final ActionContract<Input, QueryRows> CONTRACT =
      ActionContract.read("aws.logs.query", Input.class, QueryRows.class)
          .summary("Runs a CloudWatch Logs Insights query and waits for its rows.")
          .onAccount()
          .timing(Timing.ofRead().lasting(Duration.ofMinutes(10), Duration.ofMinutes(30)))
          .iam("logs:StartQuery", "logs:GetQueryResults", "logs:StopQuery")
          .manual(
              "aws logs start-query --log-group-names ${input.logGroups.join(\" \")} --query-string ${input.query}")
          .build();

  private QueryLogs() {}

  public record Input(
      @Describe(value = "The log groups.", example = "[ /aws/eks/prod-a/cluster ]")
          @Bounds(min = "1", max = "20")
          List<String> logGroups,
      @Describe(
              value =
                  "The query; values of templates stand in it as text, so quote and match them.",
              example = "stats count() by user.username")
          @Bounds(min = "1", max = "8000")
          String query,
      @Describe(value = "How far back from now.", example = "2h")
          @Preset("2h")
          @Bounds(min = "1m", max = "30d")
          Duration window,
      @Describe(value = "At most so many rows.", example = "100")
          @Preset("100")
          @Bounds(min = "1", max = "200")
          long limit) {
    public Input {
      logGroups = List.copyOf(logGroups);
    }
  }
}
