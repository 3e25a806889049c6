package dev.tasuki.worker;

import com.google.common.cache.CacheBuilder;
import com.google.protobuf.ByteString;
import com.google.protobuf.Timestamp;
import dev.tasuki.activities.trust.ChildOrder;
import dev.tasuki.activities.trust.ExecutionStart;
import dev.tasuki.activities.trust.RunHistories;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.payload.PayloadEncryption;
import dev.tasuki.workflows.run.RunInput;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.temporal.api.common.v1.Payloads;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.history.v1.StartChildWorkflowExecutionInitiatedEventAttributes;
import io.temporal.api.history.v1.WorkflowExecutionStartedEventAttributes;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryRequest;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryResponse;
import io.temporal.client.WorkflowClient;
import io.temporal.common.converter.DataConverterException;
import io.temporal.internal.history.VersionMarkerUtils;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Reads workflow histories from Temporal. The results never change, so the most recently used are
 * cached.
 */
public final class TemporalHistories implements RunHistories {
  private static final int KEPT = 200;

  /** A start holds its whole runbook, which the worker does not need once the run has ended. */
  private static final Duration UNUSED = Duration.ofMinutes(5);

  private static final int PAGE_EVENTS = 1_000;
  private static final long ANSWER_SECONDS = 10;

  private final WorkflowClient client;
  private final Map<String, ExecutionStart> beginnings = kept();
  private final Map<String, ChildOrder> orders = kept();

  public TemporalHistories(WorkflowClient client) {
    this.client = client;
  }

  @Override
  public Optional<ExecutionStart> beginning(String workflowId, String runId) {
    if (runId.isEmpty()) {
      return latest(workflowId).flatMap(id -> beginning(workflowId, id));
    }
    return kept(beginnings, workflowId + "\n" + runId, () -> readBeginning(workflowId, runId));
  }

  @Override
  public Optional<ChildOrder> childOrder(String workflowId, String runId, String child) {
    return kept(
        orders,
        String.join("\n", workflowId, runId, child),
        () -> readOrder(workflowId, runId, child));
  }

  /** The rules that a run has recorded in its first task; the oldest if Temporal has none. */
  int rules(RunReference run) {
    return page(run.workflowId(), run.firstRunId(), PAGE_EVENTS, ByteString.EMPTY).stream()
        .flatMap(page -> page.getHistory().getEventsList().stream())
        .filter(event ->
            RuleChange.MARKER.equals(
                VersionMarkerUtils.tryGetChangeIdFromVersionMarkerEvent(event)))
        .map(event -> VersionMarkerUtils.getVersion(event.getMarkerRecordedEventAttributes()))
        .findFirst()
        .orElse(RuleChange.FIRST);
  }

  private Optional<String> latest(String workflowId) {
    try {
      return Optional.of(
          client.newUntypedWorkflowStub(workflowId).describe().getExecution().getRunId());
    } catch (RuntimeException e) {
      Status.Code code = Status.fromThrowable(e).getCode();
      if (code == Status.Code.NOT_FOUND) {
        return Optional.empty();
      }
      throw new RunbookException(
          RunbookError.TEMPORAL_UNREACHABLE, Text.of("start.unread", workflowId, code), e);
    }
  }

  private Optional<ExecutionStart> readBeginning(String workflowId, String runId) {
    return page(workflowId, runId, 1, ByteString.EMPTY)
        .flatMap(page -> page.getHistory().getEventsList().stream().findFirst())
        .filter(HistoryEvent::hasWorkflowExecutionStartedEventAttributes)
        .map(event -> beginning(workflowId, runId, event));
  }

  private ExecutionStart beginning(String workflowId, String runId, HistoryEvent event) {
    WorkflowExecutionStartedEventAttributes started =
        event.getWorkflowExecutionStartedEventAttributes();
    WorkflowExecution parent = started.getParentWorkflowExecution();
    Timestamp at = event.getEventTime();
    return new ExecutionStart(
        workflowId,
        runId,
        started.getWorkflowType().getName(),
        started.getTaskQueue().getName(),
        started.getFirstExecutionRunId(),
        Instant.ofEpochSecond(at.getSeconds(), at.getNanos()),
        input(started.getInput()),
        digest(started.getInput()),
        started.hasParentWorkflowExecution()
            ? Optional.of(new ExecutionStart.Parent(parent.getWorkflowId(), parent.getRunId()))
            : Optional.empty(),
        event.getVersion());
  }

  private Optional<ExecutionStart.Input> input(Payloads payloads) {
    if (payloads.getPayloadsCount() != 1) {
      return Optional.empty();
    }
    try {
      RunInput input =
          client
              .getOptions()
              .getDataConverter()
              .fromPayload(payloads.getPayloads(0), RunInput.class, RunInput.class);
      return Optional.of(
          new ExecutionStart.Input(
              input.start(),
              input.runbook(),
              input.carried().isPresent(),
              input.runbook().digest(),
              // The converter opens an encrypted value only if its proof is good.
              input.descent().filter(_ -> PayloadEncryption.isEncrypted(payloads.getPayloads(0)))));
    } catch (DataConverterException e) {
      // Somebody else's workflow: it is refused as one that did not begin with a start.
      return Optional.empty();
    }
  }

  private Optional<ChildOrder> readOrder(String workflowId, String runId, String child) {
    ByteString next = ByteString.EMPTY;
    do {
      Optional<GetWorkflowExecutionHistoryResponse> page =
          page(workflowId, runId, PAGE_EVENTS, next);
      if (page.isEmpty()) {
        return Optional.empty();
      }
      Optional<ChildOrder> found = order(page.get().getHistory().getEventsList(), child);
      if (found.isPresent()) {
        return found;
      }
      next = page.get().getNextPageToken();
    } while (!next.isEmpty());
    return Optional.empty();
  }

  private static Optional<ChildOrder> order(List<HistoryEvent> events, String child) {
    return events.stream()
        .filter(HistoryEvent::hasStartChildWorkflowExecutionInitiatedEventAttributes)
        .map(HistoryEvent::getStartChildWorkflowExecutionInitiatedEventAttributes)
        .filter(order -> order.getWorkflowId().equals(child))
        .map(TemporalHistories::order)
        .findFirst();
  }

  private static ChildOrder order(StartChildWorkflowExecutionInitiatedEventAttributes order) {
    return new ChildOrder(order.getWorkflowType().getName(), digest(order.getInput()));
  }

  /**
   * The digest includes the metadata, which says whether the data is a reference to the payload
   * store.
   */
  private static String digest(Payloads payloads) {
    return Json.digest(
        payloads.getPayloadsList().stream()
            .map(payload -> {
              SortedMap<String, String> parts = new TreeMap<>();
              payload.getMetadataMap().forEach((key, value) -> parts.put(key, hex(value)));
              return List.of(parts, hex(payload.getData()));
            })
            .toList());
  }

  private static String hex(ByteString bytes) {
    return HexFormat.of().formatHex(bytes.toByteArray());
  }

  /** An empty run id means the latest execution. Temporal's refusals are thrown as they are. */
  static GetWorkflowExecutionHistoryResponse page(
      WorkflowClient client, String workflowId, String runId, int events, ByteString token) {
    return client
        .getWorkflowServiceStubs()
        .blockingStub()
        .withDeadlineAfter(ANSWER_SECONDS, TimeUnit.SECONDS)
        .getWorkflowExecutionHistory(
            GetWorkflowExecutionHistoryRequest.newBuilder()
                .setNamespace(client.getOptions().getNamespace())
                .setExecution(
                    WorkflowExecution.newBuilder().setWorkflowId(workflowId).setRunId(runId))
                .setMaximumPageSize(events)
                .setNextPageToken(token)
                .build());
  }

  private Optional<GetWorkflowExecutionHistoryResponse> page(
      String workflowId, String runId, int events, ByteString token) {
    try {
      return Optional.of(page(client, workflowId, runId, events, token));
    } catch (StatusRuntimeException e) {
      Status.Code code = e.getStatus().getCode();
      if (code == Status.Code.NOT_FOUND || code == Status.Code.INVALID_ARGUMENT) {
        return Optional.empty();
      }
      throw new RunbookException(
          RunbookError.TEMPORAL_UNREACHABLE, Text.of("start.unread", workflowId, code), e);
    }
  }

  private static <V> Optional<V> kept(
      Map<String, V> known, String key, Supplier<Optional<V>> read) {
    V cached = known.get(key);
    if (cached != null) {
      return Optional.of(cached);
    }
    Optional<V> found = read.get();
    found.ifPresent(value -> known.put(key, value));
    return found;
  }

  private static <V> Map<String, V> kept() {
    return CacheBuilder.newBuilder()
        .concurrencyLevel(1)
        .maximumSize(KEPT)
        .expireAfterAccess(UNUSED)
        .<String, V>build()
        .asMap();
  }
}
