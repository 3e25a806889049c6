package dev.tasuki.starter.webui;

import com.google.common.base.CaseFormat;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.console.form.FormValues;
import dev.tasuki.starter.run.RunViewers;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.workflows.payload.TasukiData;
import dev.tasuki.workflows.run.memo.RunMemo;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.api.workflow.v1.WorkflowExecutionInfo;
import io.temporal.api.workflowservice.v1.CountWorkflowExecutionsResponse;
import io.temporal.api.workflowservice.v1.CountWorkflowExecutionsResponse.AggregationGroup;
import io.temporal.api.workflowservice.v1.ListWorkflowExecutionsResponse;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionMetadata;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Web UI's list, with only the runs that a member may view. Temporal's own counts and page
 * tokens would tell of the others, so both are made here.
 */
@Singleton
@WebUiServed
final class VisibleRuns {
  private static final int USUAL_PAGE = 100;
  private static final int LARGEST_PAGE = 1_000;
  private static final int MOST_COUNTED = 10_000;
  private static final Pattern BY_STATUS = Pattern.compile("(?i)\\s*GROUP BY ExecutionStatus$");

  private final WorkflowClient client;
  private final Allowances allowances;
  private final RunViewers viewers;

  VisibleRuns(WorkflowClient client, Allowances allowances, RunViewers viewers) {
    this.client = client;
    this.allowances = allowances;
    this.viewers = viewers;
  }

  /** Tasuki's other workflows, such as locks and incidents, tell of everybody's runs. */
  boolean includes(Person person, WorkflowExecutionMetadata run) {
    return run.getWorkflowExecutionInfo().getMemo().containsFields(RunMemo.DIGEST)
        && new ListedRun(run).visibleTo(person, allowances);
  }

  /** A page token is the number of runs on the earlier pages. */
  Message page(Person person, FormValues query) {
    int size =
        query.find("pageSize").isEmpty()
            ? USUAL_PAGE
            : Math.clamp(query.number("pageSize"), 1, LARGEST_PAGE);
    String token = PageTokens.asked(query).toStringUtf8();
    if (!token.matches("[0-9]{0,9}")) {
      throw query.wrong(PageTokens.PARAMETER);
    }
    int earlier = token.isEmpty() ? 0 : Integer.parseInt(token);
    List<WorkflowExecutionInfo> found =
        runs(person, query.get("query")).skip(earlier).limit(size + 1L).toList();
    ListWorkflowExecutionsResponse.Builder page = ListWorkflowExecutionsResponse.newBuilder();
    // The list does not show memos, and decoding them would be journalled for every run.
    found.stream().limit(size).forEach(run -> page.addExecutions(run.toBuilder().clearMemo()));
    if (found.size() > size) {
      page.setNextPageToken(ByteString.copyFromUtf8(String.valueOf(earlier + size)));
    }
    List<String> ids = found.stream().map(run -> run.getExecution().getWorkflowId()).toList();
    return new ReadableMessages(UnaryOperator.identity(), viewers.masking(person, ids))
        .of(page.build());
  }

  Message count(Person person, String query) {
    Matcher grouped = BY_STATUS.matcher(query);
    Map<WorkflowExecutionStatus, Long> counts =
        runs(person, grouped.replaceFirst(""))
            .limit(MOST_COUNTED)
            .collect(
                Collectors.groupingBy(
                    WorkflowExecutionInfo::getStatus, TreeMap::new, Collectors.counting()));
    CountWorkflowExecutionsResponse.Builder answer =
        CountWorkflowExecutionsResponse.newBuilder()
            .setCount(counts.values().stream().mapToLong(Long::longValue).sum());
    if (grouped.reset().find()) {
      counts.forEach((status, count) ->
          answer.addGroups(
              AggregationGroup.newBuilder().addGroupValues(name(status)).setCount(count)));
    }
    return answer.build();
  }

  /** As a query writes it, such as {@code TimedOut}. */
  private static Payload name(WorkflowExecutionStatus status) {
    String name = status.name().substring("WORKFLOW_EXECUTION_STATUS_".length());
    return TasukiData.json()
        .toPayload(CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, name))
        .orElseThrow();
  }

  private Stream<WorkflowExecutionInfo> runs(Person person, String query) {
    return client
        .listExecutions(query)
        .filter(run -> includes(person, run))
        .map(WorkflowExecutionMetadata::getWorkflowExecutionInfo);
  }
}
