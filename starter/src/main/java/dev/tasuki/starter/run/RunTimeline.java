package dev.tasuki.starter.run;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.run.RunAttributes;
import dev.tasuki.workflows.run.RunTags;
import dev.tasuki.workflows.run.memo.RunMemo;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.enums.v1.WorkflowExecutionStatus;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowExecutionDescription;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The start of a run and the states that it went through, from its history. Asks no worker. */
@Singleton
public final class RunTimeline {
  private static final List<String> OPEN_STATES =
      Stream.of(RunState.values()).filter(state -> !state.ended()).map(RunState::word).toList();

  private final WorkflowClient client;
  private final TemporalRuns temporal;
  private final Verifier verifier;

  RunTimeline(WorkflowClient client, TemporalRuns temporal, TasukiConfiguration configuration) {
    this.client = client;
    this.temporal = temporal;
    this.verifier = configuration.keys().verifier();
  }

  /**
   * How far a history was read.
   *
   * @param execution Temporal's run id
   * @param event id of the last event that was read; 0 for none
   */
  public record Position(String execution, long event) {}

  /** A state transition and the position of its history event. */
  public record Entered(
      String state, Instant at, boolean ended, Position position, Optional<String> caveat) {}

  /** The transitions after a history position, and the position to resume from. */
  public record Since(List<Entered> states, Position next) {}

  public Position beginning(String run) {
    return new Position(temporal.known(run).firstRunId(), 0);
  }

  /**
   * The start of this run, as a starter signed it.
   *
   * @throws RunbookException {@code SIGNATURE_REFUSED}, {@code RUN_UNKNOWN}
   */
  public StartRecord start(String run) {
    StartRecord start = verifier.verify(temporal.input(run).start());
    if (!start.workflowId().equals(run)) {
      throw TemporalFailures.unknownRun(run);
    }
    return start;
  }

  /**
   * Reads on in one execution. After its end the position is in the one that continues or resets
   * it.
   */
  public Since since(String run, Position read) {
    WorkflowExecutionDescription now = temporal.describe(run);
    String current = now.getExecution().getRunId();
    boolean last = current.equals(read.execution());
    long length = last ? now.getHistoryLength() : Long.MAX_VALUE;
    if (length <= read.event()) {
      return new Since(List.of(), read);
    }
    List<HistoryEvent> events;
    try (Stream<HistoryEvent> all = client.streamHistory(run, read.execution())) {
      events =
          all.filter(event -> event.getEventId() > read.event() && event.getEventId() <= length)
              .toList();
    } catch (RuntimeException e) {
      throw TemporalFailures.ofServer(e, run);
    }
    List<Entered> states = new ArrayList<>();
    Position next = new Position(current, last ? length : 0);
    for (HistoryEvent event : events) {
      Instant at =
          Instant.ofEpochSecond(event.getEventTime().getSeconds(), event.getEventTime().getNanos());
      Position position = new Position(read.execution(), event.getEventId());
      if (event.hasWorkflowExecutionContinuedAsNewEventAttributes()) {
        next =
            new Position(
                event.getWorkflowExecutionContinuedAsNewEventAttributes().getNewExecutionRunId(),
                0);
      } else if (event.getEventId() == length
          && now.getStatus() != WorkflowExecutionStatus.WORKFLOW_EXECUTION_STATUS_RUNNING) {
        states.add(
            new Entered(
                new ListedRun(now).state(), at, true, position, new ListedRun(now).caveat()));
      } else {
        states(event)
            .filter(OPEN_STATES::contains)
            .forEach(
                state -> states.add(new Entered(state, at, false, position, Optional.empty())));
      }
    }
    return new Since(states, next);
  }

  /** A run says its state in a tag, in its memo, or in the attribute of the first release. */
  private Stream<String> states(HistoryEvent event) {
    if (event.hasWorkflowExecutionStartedEventAttributes()) {
      return event
              .getWorkflowExecutionStartedEventAttributes()
              .getContinuedExecutionRunId()
              .isEmpty()
          ? Stream.of(RunState.RUNNING.word())
          : Stream.empty();
    }
    Payload memo =
        event
            .getWorkflowPropertiesModifiedEventAttributes()
            .getUpsertedMemo()
            .getFieldsMap()
            .get(RunMemo.STATE);
    if (memo != null) {
      return Stream.of(
          client.getOptions().getDataConverter().fromPayload(memo, String.class, String.class));
    }
    Map<String, Payload> attributes =
        event
            .getUpsertWorkflowSearchAttributesEventAttributes()
            .getSearchAttributes()
            .getIndexedFieldsMap();
    return Stream.of(RunTags.KEY, RunAttributes.RUN_STATE)
        .flatMap(key -> Stream.ofNullable(attributes.get(key.getName())))
        .map(value -> Json.read(value.getData().toStringUtf8(), JsonNode.class))
        .flatMap(value -> value.isArray() ? value.valueStream() : Stream.of(value))
        .map(value -> value.asText().replaceFirst("^" + RunMemo.STATE + ":", ""));
  }
}
