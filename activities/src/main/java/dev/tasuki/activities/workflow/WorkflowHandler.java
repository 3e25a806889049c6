package dev.tasuki.activities.workflow;

import dev.tasuki.activities.dispatch.CleaningHandler;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.DetachedHandler;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.declared.DeclaredInput;
import dev.tasuki.configuration.workflow.DeclaredWorkflow;
import dev.tasuki.configuration.workflow.WorkflowRoute;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.temporal.api.common.v1.WorkflowType;
import io.temporal.api.taskqueue.v1.TaskQueue;
import io.temporal.api.workflow.v1.WorkflowExecutionInfo;
import io.temporal.api.workflowservice.v1.StartWorkflowExecutionRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * Starts one declared workflow, and waits for its result. The workflows of a step are numbered, and
 * a change takes the next number only after its run has recorded the end of the last. Until then,
 * every start has the same workflow id, whose duplicates Temporal rejects.
 */
public final class WorkflowHandler
    implements DetachedHandler<DeclaredInput, Object>, CleaningHandler<DeclaredInput> {
  private static final Duration WATCH = Duration.ofMinutes(1);
  private static final Duration LAST_WATCH = Duration.ofSeconds(20);

  /** This long after the step's timeout, Temporal ends the workflow itself. */
  private static final Duration GRACE = Duration.ofHours(1);

  /** A search ends after this many unused numbers, since some workflows may have been deleted. */
  private static final int GAP = 3;

  private final DeclaredWorkflow workflow;
  private final ActionContract<DeclaredInput, Object> contract;
  private final WorkflowServices services;
  private final Semaphore watchers;

  private record Found(WorkflowReservation reservation, WorkflowExecutionInfo info) {}

  WorkflowHandler(DeclaredWorkflow workflow, WorkflowServices services, Semaphore watchers) {
    this.workflow = workflow;
    this.contract = workflow.action().contract();
    this.services = services;
    this.watchers = watchers;
  }

  @Override
  public ActionContract<DeclaredInput, Object> contract() {
    return contract;
  }

  @Override
  public Look look(DeclaredInput input, Attempt attempt) {
    checkTarget(attempt.call().target());
    var _ = services.namespaces().check(workflow);
    WorkflowRoute route = workflow.route();
    List<Text> effects = new ArrayList<>();
    effects.add(
        Text.of(
            "workflow.effect",
            route.type(),
            route.taskQueue(),
            route.namespace(),
            route.address()));
    namespace().warningAbout(route.taskQueue(), services.clock().instant()).ifPresent(effects::add);
    return Look.of(route.approvalFacts(), effects, Fidelity.NONE);
  }

  private void checkTarget(Target target) {
    if (!workflow.serves(target)) {
      throw new RunbookException(
          RunbookError.NOT_LISTED,
          Text.of("workflow.other-target", contract.name(), String.join(", ", workflow.targets())));
    }
  }

  @Override
  public Execution.Reserved reserve(DeclaredInput input, Attempt attempt) {
    WorkflowReservation first = first(attempt);
    long ended =
        execution(attempt).previous().map(it -> WorkflowReservation.read(it).number()).orElse(0L);
    // A read must see the present, so it never takes a number from before a reset.
    WorkflowReservation next =
        contract.risk().changes()
            ? after(ended, first)
            : first.numbered(Math.max(ended + 1, first.at().toEpochMilli()));
    return next.write(workflow.webUi());
  }

  private WorkflowReservation first(Attempt attempt) {
    checkTarget(attempt.call().target());
    return WorkflowReservation.first(
        attempt.call(),
        workflow.route(),
        services.clock().instant(),
        services.namespaces().check(workflow));
  }

  /** The step's own workflow of which the run does not know, or else an unused number. */
  private WorkflowReservation after(long ended, WorkflowReservation first) {
    Optional<Found> found = last(first, ended);
    if (found.isEmpty()) {
      return first.numbered(ended + 1);
    }
    WorkflowReservation last = found.get().reservation();
    if (last.number() > ended && last.firstRunId().isPresent()) {
      return last;
    }
    if (WorkflowWatch.isRunning(found.get().info())) {
      throw new RunbookException(
          RunbookError.SCRIPT_RUNNING, Text.of("workflow.id-in-use", last.id()));
    }
    return first.numbered(last.number() + 1);
  }

  /** Finds the highest number in use from this one on. Only an own workflow gets a first run id. */
  private Optional<Found> last(WorkflowReservation first, long from) {
    Optional<Found> last = Optional.empty();
    long highest = from;
    for (long number = Math.max(1, from); number <= highest + GAP; number++) {
      WorkflowReservation one = first.numbered(number);
      Optional<WorkflowExecutionInfo> info = namespace().latest(one.id());
      if (info.isPresent()) {
        highest = number;
        last =
            Optional.of(
                new Found(
                    one.recognise(info.get().getExecution(), namespace()).orElse(one), info.get()));
      }
    }
    return last;
  }

  @Override
  public void start(DeclaredInput input, Attempt attempt) {
    checkTarget(attempt.call().target());
    WorkflowReservation reservation = WorkflowReservation.of(attempt.call());
    if (reservation.firstRunId().isPresent()) {
      return;
    }
    if (!reservation.route().equals(workflow.route())) {
      throw new RunbookException(
          RunbookError.TARGET_CONFLICT, Text.of("workflow.redeclared", contract.name()));
    }
    var request =
        StartWorkflowExecutionRequest.newBuilder()
            .setWorkflowId(reservation.id())
            .setWorkflowType(WorkflowType.newBuilder().setName(workflow.route().type()))
            .setTaskQueue(TaskQueue.newBuilder().setName(workflow.route().taskQueue()))
            .setInput(WorkflowPayloads.arguments(workflow, input))
            .setMemo(reservation.memo(attempt.call()));
    request
        .getWorkflowExecutionTimeoutBuilder()
        .setSeconds(execution(attempt).timeLeft().plus(GRACE).toSeconds());
    TeamNamespace namespace = namespace();
    attempt.fence();
    namespace.start(request);
  }

  @Override
  public ExecutionReport follow(DeclaredInput input, Attempt attempt) {
    Execution execution = execution(attempt);
    boolean endsSooner =
        execution.stage() != Execution.Stage.STOPPING && execution.timeLeft().compareTo(WATCH) < 0;
    return watch(
        WorkflowReservation.of(attempt.call()), attempt, endsSooner ? execution.timeLeft() : WATCH);
  }

  private ExecutionReport watch(WorkflowReservation reservation, Attempt attempt, Duration time) {
    WorkflowWatch watch = new WorkflowWatch(workflow, services, reservation, attempt);
    if (!watchers.tryAcquire()) {
      return watch.await(Duration.ZERO);
    }
    try {
      return watch.await(time);
    } finally {
      watchers.release();
    }
  }

  /** Removes nothing, because the closed workflow is what makes Temporal reject a duplicate. */
  @Override
  public boolean release(DeclaredInput input, Attempt attempt) {
    if (execution(attempt).stage() == Execution.Stage.STOPPING) {
      stop(WorkflowReservation.of(attempt.call()), attempt);
    }
    return true;
  }

  /** Cancels the step's own workflow that a reset has made the run forget. */
  @Override
  public void cleanUp(DeclaredInput input, Attempt attempt) {
    last(first(attempt), 0)
        .map(Found::reservation)
        .filter(it -> it.firstRunId().isPresent())
        .ifPresent(it -> stop(it, attempt));
  }

  private void stop(WorkflowReservation reservation, Attempt attempt) {
    if (watch(reservation, attempt, LAST_WATCH) instanceof ExecutionReport.Running) {
      throw new RunbookException(RunbookError.SCRIPT_RUNNING, Text.of("execution.ignores-stop"));
    }
  }

  /**
   * Never says that nothing happened. A reset loses the reservation, without which an absence
   * proves nothing: the declaration may have changed, or the team's namespace been restored too.
   */
  @Override
  public ProbeAnswer probe(DeclaredInput input, Attempt lost) {
    if (lost.call().group() != ActionCall.ANY_GROUP) {
      return new ProbeAnswer.CannotTell(Text.of("workflow.check-by-hand"));
    }
    WorkflowReservation first = first(lost);
    Optional<WorkflowReservation> last = last(first, 0).map(Found::reservation);
    Text notFound = Text.of("workflow.reset.not-found", first.id());
    if (last.isEmpty()) {
      return new ProbeAnswer.CannotTell(notFound);
    }
    return switch (watch(last.get(), lost, Duration.ZERO)) {
      case ExecutionReport.Succeeded it -> new ProbeAnswer.Happened(it.answer());
      case ExecutionReport.Running _ ->
          new ProbeAnswer.CannotTell(Text.of("workflow.reset.running", last.get().id()));
      case ExecutionReport.Failed it -> new ProbeAnswer.CannotTell(it.why());
      case ExecutionReport.Stopped it -> new ProbeAnswer.CannotTell(it.why());
      case ExecutionReport.Lost it -> new ProbeAnswer.CannotTell(it.why());
      case ExecutionReport.NeverBegan _ -> new ProbeAnswer.CannotTell(notFound);
    };
  }

  private TeamNamespace namespace() {
    return services.namespaces().of(workflow);
  }

  private static Execution execution(Attempt attempt) {
    return attempt.call().execution().orElseThrow();
  }
}
