package dev.tasuki.activities.aws.action.query;

import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.action.AwsSteps;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.dispatch.CleaningHandler;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.aws.QueryAthena.Input;
import dev.tasuki.catalogue.aws.QueryRows;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;

/** Runs a prepared statement of Athena that only reads. */
public final class QueryAthenaHandler
    implements ReadingHandler<Input, QueryRows>, CleaningHandler<Input> {
  private static final Set<String> ENDS = Set.of("SUCCEEDED", "FAILED", "CANCELLED");
  private static final String STATE = "queryExecution.status.state";
  private static final int MOST_ROWS = 200;

  /** The first word after comments. A prepared statement can also be an INSERT or an UNLOAD. */
  private static final Pattern READS =
      Pattern.compile("(?is)(?>[\\s(]+|--[^\\r\\n]*|/\\*.*?\\*/)*+(select|with)\\b");

  private final AwsSteps steps;

  public QueryAthenaHandler(AwsSteps steps) {
    this.steps = steps;
  }

  @Override
  public QueryRows read(Input input, Attempt attempt) {
    AwsStep step = steps.of(attempt);
    String id = start(input, step);
    Map<String, String> query = Map.of("queryExecutionId", id);
    AwsCall execution = AwsCall.of("athena", "GetQueryExecution", query);
    AwsAnswer end =
        StartedQueries.await(
            step,
            id,
            () -> Optional.of(step.read(execution)).filter(one -> ENDS.contains(one.text(STATE))));
    if (!end.text(STATE).equals("SUCCEEDED")) {
      throw StartedQueries.failed(
          id, end.text(STATE) + " " + end.text("queryExecution.status.stateChangeReason"));
    }
    // The first row is the header, and one more shows whether there are others.
    AwsAnswer page =
        step.read(AwsCall.of("athena", "GetQueryResults", query).with("maxResults", MOST_ROWS + 2));
    List<String> columns = page.texts("resultSet.resultSetMetadata.columnInfo.name");
    List<AwsAnswer> rows = page.items("resultSet.rows").stream().skip(1).toList();
    boolean cut = rows.size() > MOST_ROWS || !page.text("nextToken").isEmpty();
    long counted =
        cut
            ? step.read(AwsCall.of("athena", "GetQueryRuntimeStatistics", query))
                .number("queryRuntimeStatistics.rows.outputRows")
            : 0;
    return new QueryRows(
        AlterationLog.incompleteIf(
            cut,
            rows.stream().limit(MOST_ROWS).map(row -> row(columns, row.items("data"))).toList()),
        Math.max(counted, rows.size()),
        cut,
        end.number("queryExecution.statistics.dataScannedInBytes"),
        step.readIds());
  }

  @Override
  public void cleanUp(Input input, Attempt attempt) {
    AwsStep step = steps.of(attempt);
    step.leftOpen()
        .ifPresent(id ->
            step.read(AwsCall.of("athena", "StopQueryExecution", Map.of("queryExecutionId", id))));
  }

  private static String start(Input input, AwsStep step) {
    AwsAnswer prepared =
        step.read(
            AwsCall.of(
                "athena",
                "GetPreparedStatement",
                Map.of("workGroup", input.workgroup(), "statementName", input.statement())));
    if (!READS.matcher(prepared.text("preparedStatement.queryStatement")).lookingAt()) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID, Text.of("athena.not-a-read", input.statement()));
    }
    // A new token each time: a step that reads again wants new rows.
    AwsCall start =
        AwsCall.of("athena", "StartQueryExecution", Map.of("workGroup", input.workgroup()))
            .with("queryString", "EXECUTE \"" + input.statement() + "\"")
            .with("clientRequestToken", UUID.randomUUID().toString());
    // Athena reads each parameter as an SQL expression.
    List<String> literals =
        input.parameters().stream().map(value -> "'" + value.replace("'", "''") + "'").toList();
    return step.read(literals.isEmpty() ? start : start.with("executionParameters", literals))
        .text("queryExecutionId");
  }

  private static Map<String, String> row(List<String> columns, List<AwsAnswer> cells) {
    Map<String, String> row = new TreeMap<>();
    for (int i = 0; i < columns.size(); i++) {
      row.put(
          columns.get(i),
          i < cells.size() ? StartedQueries.cell(cells.get(i).text("varCharValue")) : "");
    }
    return row;
  }
}
