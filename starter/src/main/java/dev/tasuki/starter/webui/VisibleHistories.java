package dev.tasuki.starter.webui;

import com.google.protobuf.Message;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.codec.HistoryReaders;
import dev.tasuki.starter.console.form.FormValues;
import dev.tasuki.starter.run.RunViewers;
import dev.tasuki.starter.run.TemporalFailures;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.query.v1.WorkflowQuery;
import io.temporal.api.workflowservice.v1.DescribeWorkflowExecutionRequest;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryRequest;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryResponse;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryReverseRequest;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryReverseResponse;
import io.temporal.api.workflowservice.v1.QueryWorkflowRequest;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc.WorkflowServiceBlockingStub;
import io.temporal.client.WorkflowClient;
import jakarta.inject.Singleton;
import java.util.List;

/** What the Web UI reads of one run. A run that the member may not view does not exist. */
@Singleton
@WebUiServed
final class VisibleHistories {
  private static final String EXECUTION = "execution.runId";
  private static final int LARGEST_PAGE = 200;

  private final WorkflowClient client;
  private final String namespace;
  private final TemporalRuns runs;
  private final VisibleRuns visible;
  private final HistoryReaders readers;
  private final RunViewers viewers;
  private final Audit audit;
  private final PageTokens tokens = new PageTokens();

  VisibleHistories(
      WorkflowClient client,
      TemporalRuns runs,
      VisibleRuns visible,
      HistoryReaders readers,
      RunViewers viewers,
      Audit audit) {
    this.client = client;
    this.namespace = client.getOptions().getNamespace();
    this.runs = runs;
    this.visible = visible;
    this.readers = readers;
    this.viewers = viewers;
    this.audit = audit;
  }

  Message describe(Person person, String run, FormValues query) {
    DescribeWorkflowExecutionRequest request =
        DescribeWorkflowExecutionRequest.newBuilder()
            .setNamespace(namespace)
            .setExecution(allowed(person, run, query.get(EXECUTION)))
            .build();
    return readable(person, run, temporal().describeWorkflowExecution(request));
  }

  /** Temporal's run id of the latest execution; a long run has several. */
  String latestExecution(Person person, String run) {
    DescribeWorkflowExecutionRequest request =
        DescribeWorkflowExecutionRequest.newBuilder()
            .setNamespace(namespace)
            .setExecution(allowed(person, run, ""))
            .build();
    return temporal()
        .describeWorkflowExecution(request)
        .getWorkflowExecutionInfo()
        .getExecution()
        .getRunId();
  }

  /** From the first event on. If asked to, it waits some seconds for new ones. */
  Message events(Person person, String run, FormValues query) {
    GetWorkflowExecutionHistoryResponse page =
        temporal()
            .getWorkflowExecutionHistory(
                GetWorkflowExecutionHistoryRequest.newBuilder()
                    .setNamespace(namespace)
                    .setExecution(allowed(person, run, query.get(EXECUTION)))
                    .setMaximumPageSize(size(query))
                    .setWaitNewEvent(query.get("waitNewEvent").equals("true"))
                    .setNextPageToken(tokens.forTemporal(run, query))
                    .build());
    return readable(
        person,
        run,
        GetWorkflowExecutionHistoryResponse.newBuilder()
            .setHistory(page.getHistory())
            .setNextPageToken(tokens.forBrowser(run, page.getNextPageToken()))
            .build());
  }

  Message latestEvents(Person person, String run, FormValues query) {
    GetWorkflowExecutionHistoryReverseResponse page =
        temporal()
            .getWorkflowExecutionHistoryReverse(
                GetWorkflowExecutionHistoryReverseRequest.newBuilder()
                    .setNamespace(namespace)
                    .setExecution(allowed(person, run, query.get(EXECUTION)))
                    .setMaximumPageSize(size(query))
                    .setNextPageToken(tokens.forTemporal(run, query))
                    .build());
    return readable(
        person,
        run,
        page.toBuilder().setNextPageToken(tokens.forBrowser(run, page.getNextPageToken())).build());
  }

  Message query(Person person, String run, String execution, String type) {
    QueryWorkflowRequest request =
        QueryWorkflowRequest.newBuilder()
            .setNamespace(namespace)
            .setExecution(allowed(person, run, execution))
            .setQuery(WorkflowQuery.newBuilder().setQueryType(type))
            .build();
    return readable(person, run, temporal().queryWorkflow(request));
  }

  private static int size(FormValues query) {
    return query.find("maximumPageSize").isEmpty()
        ? LARGEST_PAGE
        : Math.clamp(query.number("maximumPageSize"), 1, LARGEST_PAGE);
  }

  private WorkflowExecution allowed(Person person, String run, String execution) {
    if (!visible.includes(person, runs.describe(run))) {
      audit.refused(
          "codec",
          person.name(),
          run,
          new RunbookException(
              RunbookError.NOT_ALLOWED, Text.of("codec.not-allowed", person.name())));
      throw TemporalFailures.unknownRun(run);
    }
    return WorkflowExecution.newBuilder().setWorkflowId(run).setRunId(execution).build();
  }

  private Message readable(Person person, String run, Message answer) {
    return new ReadableMessages(readers.of(person), viewers.masking(person, List.of(run)))
        .of(answer);
  }

  private WorkflowServiceBlockingStub temporal() {
    return client.getWorkflowServiceStubs().blockingStub();
  }
}
