package dev.tasuki.activities.workflow;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.configuration.workflow.DeclaredWorkflow;
import dev.tasuki.configuration.workflow.WorkflowRoute;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.workflow.v1.WorkflowExecutionInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Follows one workflow through its retries and continuations, for the length of one activity. */
final class WorkflowWatch {
  private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);
  private static final Duration BETWEEN_POLLS = Duration.ofSeconds(10);

  private final DeclaredWorkflow workflow;
  private final WorkflowServices services;
  private final TeamNamespace namespace;
  private final Attempt attempt;
  private final boolean stopping;
  private WorkflowReservation reservation;
  private String runId = "";

  WorkflowWatch(
      DeclaredWorkflow workflow,
      WorkflowServices services,
      WorkflowReservation reservation,
      Attempt attempt) {
    WorkflowRoute route = reservation.route();
    if (!route.sharesNamespaceWith(workflow.route())) {
      throw new RunbookException(
          RunbookError.SCRIPT_RUNNING,
          Text.of("workflow.moved", workflow.action().name(), route.namespace(), route.address()));
    }
    this.workflow = workflow;
    this.services = services;
    this.namespace = services.namespaces().of(workflow);
    this.reservation = reservation;
    this.attempt = attempt;
    this.stopping =
        attempt.call().execution().filter(it -> it.stage() == Execution.Stage.STOPPING).isPresent();
  }

  /**
   * Waits for the end for at most this long. If the call asks for a stop, it cancels the workflow.
   */
  ExecutionReport await(Duration time) {

    Optional<ExecutionReport> end = end();
    if (end.isPresent()) {
      return end.get();
    }
    Optional<Text> line = line();
    // Users see a line only once the activity has returned, so it returns sooner with one.
    boolean sooner = line.isPresent() && time.compareTo(BETWEEN_POLLS) > 0;
    Instant until = services.clock().instant().plus(sooner ? BETWEEN_POLLS : time);
    Duration pause = FIRST_PAUSE;
    while (end.isEmpty() && services.clock().instant().isBefore(until)) {
      attempt.pause(pause);
      pause = Duration.ofMillis(Math.min(2 * pause.toMillis(), LONGEST_PAUSE.toMillis()));
      end = end();
    }
    return end.orElseGet(() ->
        new ExecutionReport.Running(
            time.isZero() ? BETWEEN_POLLS : Duration.ZERO,
            Optional.of(reservation.write(workflow.webUi())),
            line.flatMap(_ -> line())));
  }

  private Optional<Text> line() {
    Optional<Text> warning =
        namespace.warningAbout(reservation.route().taskQueue(), services.clock().instant());
    return stopping ? Optional.of(Text.of("workflow.cancelling").then(warning)) : warning;
  }

  /** Empty while the workflow runs. */
  private Optional<ExecutionReport> end() {
    Optional<WorkflowExecutionInfo> latest = namespace.latest(reservation.id());
    if (latest.isEmpty() && !knownToHaveStarted()) {
      // An id cannot be revoked, so wait until the lost start can no longer arrive.
      attempt.pause(workflow.action().timing().settle());
      latest = namespace.latest(reservation.id());
    }
    if (latest.isEmpty()) {
      return Optional.of(notFound());
    }
    WorkflowExecution execution = latest.get().getExecution();
    if (!execution.getRunId().equals(runId) && !attachTo(execution)) {
      return Optional.of(new ExecutionReport.Lost(Text.of("workflow.foreign", reservation.id())));
    }
    if (isRunning(latest.get()) || hasSuccessor(execution)) {
      return Optional.empty();
    }
    return namespace
        .endOf(execution)
        .flatMap(last -> WorkflowEnds.of(last, workflow, reservation.route().type(), stopping));
  }

  static boolean isRunning(WorkflowExecutionInfo info) {
    return switch (info.getStatus()) {
      case WORKFLOW_EXECUTION_STATUS_COMPLETED,
          WORKFLOW_EXECUTION_STATUS_FAILED,
          WORKFLOW_EXECUTION_STATUS_CANCELED,
          WORKFLOW_EXECUTION_STATUS_TERMINATED,
          WORKFLOW_EXECUTION_STATUS_TIMED_OUT ->
          false;
      default -> true;
    };
  }

  /** A retry or a reset can close an execution between Temporal's finding and describing it. */
  private boolean hasSuccessor(WorkflowExecution closed) {
    return namespace
        .latest(reservation.id())
        .filter(it -> !it.getExecution().equals(closed))
        .isPresent();
  }

  private boolean attachTo(WorkflowExecution execution) {
    Optional<WorkflowReservation> own = reservation.recognise(execution, namespace);
    if (own.isEmpty()) {
      return false;
    }
    reservation = own.get();
    runId = execution.getRunId();
    if (stopping) {
      // A new execution does not inherit the request.
      namespace.cancel(reservation.id(), reservation.firstRunId().orElseThrow());
    }
    return true;
  }

  private boolean knownToHaveStarted() {
    return reservation.firstRunId().isPresent()
        || attempt.call().execution().filter(Execution::started).isPresent();
  }

  private ExecutionReport notFound() {
    if (knownToHaveStarted()) {
      return new ExecutionReport.Lost(Text.of("workflow.vanished", reservation.id()));
    }
    return reservation
        .doubt(namespace.describe(), services.clock().instant(), services.restoredAt())
        .<ExecutionReport>map(
            why -> new ExecutionReport.Lost(Text.of("workflow.not-found", reservation.id(), why)))
        .orElseGet(ExecutionReport.NeverBegan::new);
  }
}
