package dev.tasuki.activities.aws.action.query;

import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.dispatch.CleaningHandler;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.aws.QueryLogs.Input;
import dev.tasuki.catalogue.aws.QueryRows;
import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.altered.AlterationLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Runs a query of CloudWatch Logs Insights. */
public final class QueryLogsHandler
    implements ReadingHandler<Input, QueryRows>, CleaningHandler<Input> {
  private static final Set<String> ENDS = Set.of("Complete", "Failed", "Cancelled", "Timeout");

  /** Rows beyond those that are shown are fetched to count them. */
  private static final int COUNTED = 1_000;

  private final AwsSteps steps;

  public QueryLogsHandler(AwsSteps steps) {
    this.steps = steps;
  }

  @Override
  public QueryRows read(Input input, Attempt attempt) {
    AwsStep step = steps.of(attempt);
    long now = step.now().getEpochSecond();
    String id =
        step.read(
                AwsCall.of(
                        "logs",
                        "StartQuery",
                        Map.of("logGroupNames", input.logGroups(), "queryString", input.query()))
                    .with("startTime", now - input.window().toSeconds())
                    .with("endTime", now)
                    .with("limit", COUNTED))
            .text("queryId");
    AwsCall results = AwsCall.of("logs", "GetQueryResults", Map.of("queryId", id));
    AwsAnswer end =
        StartedQueries.await(
            step,
            id,
            () -> Optional.of(step.read(results)).filter(one -> ENDS.contains(one.text("status"))));
    if (!end.text("status").equals("Complete")) {
      throw StartedQueries.failed(id, end.text("status"));
    }
    List<Object> rows = end.values("results");
    if (rows.size() > input.limit() && !attempt.call().input().containsKey("limit")) {
      AlterationLog.field(Alteration.Kind.INCOMPLETE, "rows");
    }
    return new QueryRows(
        rows.stream().limit(input.limit()).map(QueryLogsHandler::row).toList(),
        rows.size(),
        rows.size() > input.limit(),
        end.number("statistics.bytesScanned"),
        step.readIds());
  }

  @Override
  public void cleanUp(Input input, Attempt attempt) {
    AwsStep step = steps.of(attempt);
    // Logs refuses to stop a query that has just ended.
    step.leftOpen()
        .ifPresent(id ->
            step.find(
                AwsCall.of("logs", "StopQuery", Map.of("queryId", id)),
                "InvalidParameterException"));
  }

  private static Map<String, String> row(Object cells) {
    Map<String, String> row = new TreeMap<>();
    for (AwsAnswer cell : new AwsAnswer(new TreeMap<>(Map.of("cells", cells)), "").items("cells")) {
      row.put(cell.text("field"), StartedQueries.cell(cell.text("value")));
    }
    row.remove("@ptr");
    return row;
  }
}
