package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.handler.DetachedHandler;
import dev.tasuki.activities.handler.Proven;
import dev.tasuki.activities.trust.Credentials;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.LiveLine;
import dev.tasuki.protocol.activity.NextAnswer;
import dev.tasuki.protocol.activity.SharedAnswer;
import dev.tasuki.protocol.activity.SharedCall;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.telemetry.LogFields;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.values.error.RunbookException;
import io.temporal.activity.Activity;
import io.temporal.activity.DynamicActivity;
import io.temporal.common.converter.EncodedValues;
import io.temporal.common.converter.RawValue;
import io.temporal.failure.ApplicationFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one activity of a worker: finds the handler of an action, or the engine's own activity, by
 * the activity's name (see {@link ActionPhase}), and calls it.
 */
public final class ActionActivity implements DynamicActivity {
  private static final Logger LOG = LoggerFactory.getLogger(ActionActivity.class);

  /** A read has no heartbeat timeout, but learns of its cancellation only from a heartbeat. */
  private static final Duration HEARTBEAT_OF_A_READ = Duration.ofSeconds(10);

  private final HandlerList handlers;
  private final SortedMap<String, EngineActivity<?, ?>> engine;
  private final Credentials credentials;
  private final FailureMapper failures;
  private final Switches switches;
  private final ResetCheck resetCheck;
  private final Answers answers;
  private final Journal journal;
  private final SharedActivity sharedActivity = new SharedActivity();

  /**
   * Creates the activity for a worker's handlers.
   *
   * @param credentials authorizes each call before its handler runs
   * @param switches what users have paused and frozen
   * @param failures readers of the exceptions of the handlers' clients
   * @param restoredAt when Temporal's database was last restored from a backup
   * @param store for evidence; absent where none is configured
   * @throws IllegalArgumentException when two activities have one name
   */
  public ActionActivity(
      HandlerList handlers,
      List<? extends EngineActivity<?, ?>> engine,
      Credentials credentials,
      Switches switches,
      List<FailureReader> failures,
      Optional<PayloadStore> store,
      Optional<Instant> restoredAt,
      Journal journal) {
    SortedMap<String, EngineActivity<?, ?>> engineByName = new TreeMap<>();
    for (EngineActivity<?, ?> activity : engine) {
      if (engineByName.put(activity.name(), activity) != null) {
        throw new IllegalArgumentException("two activities are named " + activity.name());
      }
    }
    this.handlers = handlers;
    this.journal = journal;
    this.engine = Collections.unmodifiableSortedMap(engineByName);
    this.credentials = credentials;
    this.switches = switches;
    this.failures = new FailureMapper(failures);
    this.resetCheck = new ResetCheck(restoredAt);
    this.answers = new Answers(store);
  }

  @Override
  public Object execute(EncodedValues arguments) {
    return execute(ActivityTask.of(Activity.getExecutionContext()), arguments);
  }

  /** Makes one attempt. A failure is thrown as an {@code ApplicationFailure}. */
  public Object execute(ActivityTask task, EncodedValues arguments) {
    return execute(task, arguments, SharedActivity::sideBySide);
  }

  /** The same, where the calls of a shared activity run on these threads. */
  public Object execute(
      ActivityTask task, EncodedValues arguments, SharedActivity.Threads threads) {
    Optional<String> ofEach = SharedCall.ownActivity(task.name());
    if (ofEach.isPresent()) {
      return runShared(task, ofEach.get(), arguments, threads);
    }
    String name = task.name();
    EngineActivity<?, ?> own = engine.get(name);
    if (own != null) {
      return run(own, name, new AnswerOffload(task.encoder()), arguments);
    }
    ActionPhase phase = ActionPhase.of(name);
    String action = phase.actionOf(name);
    Optional<ActionHandler<?, ?>> handler = handlers.find(action);
    if (handler.isEmpty()) {
      throw failures.map(
          missing(action, arguments), new FailureMapper.Progress(name, false, false));
    }
    long began = System.nanoTime();
    ActionCall call = call(handler.get(), name, arguments);
    Object answer;
    try {
      answer = run(handler.get(), phase, task, call);
    } catch (ApplicationFailure failure) {
      if (phase != ActionPhase.RELEASE && phase != ActionPhase.CLEAN_UP) {
        LineReports.failed(task, call.step(), failure);
      }
      throw failure;
    }
    return answer instanceof ActionAnswer first
            && !call.next().isEmpty()
            && !changes(handler.get(), call)
        ? readOn(first, call, Duration.ofNanos(System.nanoTime() - began), task)
        : answer;
  }

  /**
   * Runs the calls of several loop items in one activity. If the activity itself fails after they
   * have begun, the outcome of each change in it is unknown.
   */
  private SharedAnswer runShared(
      ActivityTask task, String name, EncodedValues arguments, SharedActivity.Threads threads) {
    ActionPhase phase = ActionPhase.of(name);
    boolean changes = phase == ActionPhase.ACT;
    boolean begun = false;
    try {
      SharedCall shared = arguments.get(0, SharedCall.class);
      ActionHandler<?, ?> handler =
          handlers
              .find(phase.actionOf(name))
              .orElseThrow(() -> handlers.missing(phase.actionOf(name)));
      List<ActionCall> calls = withCode(shared, task);
      begun = true;
      return new AnswerOffload(task.encoder())
          .ready(
              sharedActivity.run(
                  task, name, calls, threads, (own, call) -> run(handler, phase, own, call)));
    } catch (RuntimeException e) {
      throw failures.map(e, new FailureMapper.Progress(name, changes, changes && begun));
    }
  }

  private List<ActionCall> withCode(SharedCall shared, ActivityTask task) {
    SortedMap<String, Object> code = new TreeMap<>();
    shared
        .code()
        .forEach((name, digest) ->
            code.put(
                name,
                credentials.code(shared.calls().getFirst(), digest, CallVerifier.caller(task))));
    return shared.calls().stream()
        .map(call -> {
          SortedMap<String, Object> input = new TreeMap<>(call.input());
          input.putAll(code);
          return call.withInput(input);
        })
        .toList();
  }

  /** Runs the follow-up reads, and adds the results of those that finish in time. */
  private ActionAnswer readOn(
      ActionAnswer first, ActionCall call, Duration spent, ActivityTask task) {
    Duration time = NextReads.window(task.startToClose()).minus(spent);
    List<NextAnswer> next =
        NextReads.after(first, call.next(), time, read -> read(read.action(), call.of(read), task));
    try {
      return new AnswerOffload(task.encoder()).ready(first.followedBy(next));
    } catch (RunbookException e) {
      LOG.info("The reads after {} are made one by one: {}", call.step(), e.getMessage());
      return first;
    }
  }

  /** Runs a follow-up read with the same checks as a separate call. Changes never run this way. */
  private Optional<ActionAnswer> read(String action, ActionCall call, ActivityTask task) {
    return handlers
        .find(action)
        .filter(handler -> !changes(handler, call) && !(handler instanceof DetachedHandler))
        .map(handler -> (ActionAnswer) run(handler, ActionPhase.ACT, task, call));
  }

  private <I extends Record> Object run(
      EngineActivity<I, ?> activity, String name, AnswerOffload offload, EncodedValues arguments) {
    try {
      return offload.ready(activity.run(arguments.get(0, activity.input())));
    } catch (RuntimeException e) {
      throw failures.map(e, new FailureMapper.Progress(name, false, false));
    }
  }

  private Object run(
      ActionHandler<?, ?> handler, ActionPhase phase, ActivityTask task, ActionCall call) {
    try (LogFields _ =
        LogFields.ofRun(call.run().workflowId(), call.run().runbook(), call.target())
            .atStep(call.step())) {
      return checkAndRun(handler, phase, task, call);
    }
  }

  private Object checkAndRun(
      ActionHandler<?, ?> handler, ActionPhase phase, ActivityTask task, ActionCall call) {
    String name = phase.activityOf(handler.contract().name());
    RequiredProof proof = RequiredProof.of(phase, handler, call, changes(handler, call));
    Proven proven =
        new CallVerifier(credentials, journal, failures).check(handler, call, phase, proof, task);
    Switches.Change change =
        new Switches.Change(
            call,
            proven.aside(),
            CallVerifier.place(handler, call) != TargetKind.NONE,
            proven.requester());
    TemporalAttempt.Pass pass =
        sent -> {
          if (proof == RequiredProof.CHANGE) {
            pass(change, handler.contract().facts(call.input()), sent);
          }
        };
    boolean changes = proof == RequiredProof.CHANGE && phase != ActionPhase.PROBE;
    boolean failedOver =
        new ChangeAdmission(credentials, switches, resetCheck, failures)
            .check(handler, phase, task, change, changes);
    CallBinding binding = new CallBinding(handlers.destinations(), handler.contract(), call);
    List<BoundPart> reached = reached(binding, handler, phase, changes);
    try (TemporalAttempt attempt = attempt(handler, call, proven, phase, task, pass)) {
      AttemptJournal record =
          new AttemptJournal(
              journal, handler.contract(), attempt.reaching(reached), task, failedOver, reached);
      try {
        return new HandlerCall<>(
                handler,
                attempt,
                record,
                answers,
                new AnswerOffload(task.encoder()),
                handlers.warnings(),
                binding)
            .run(phase);
      } catch (AttemptJournal.HistoryLost e) {
        throw e.asFailure();
      } catch (RuntimeException e) {
        throw record.failed(
            failures.map(
                e,
                new FailureMapper.Progress(
                    name,
                    changes,
                    attempt.sent(),
                    attempt.auditIds(),
                    attempt.noted(),
                    attempt.untouched())));
      }
    }
  }

  /** Refuses a call that would go elsewhere than it may, and returns where a change goes. */
  private List<BoundPart> reached(
      CallBinding binding, ActionHandler<?, ?> handler, ActionPhase phase, boolean acts) {
    boolean changes = changes(handler, binding.call());
    try {
      if (List.of(ActionPhase.ACT, ActionPhase.RESERVE, ActionPhase.PROBE).contains(phase)) {
        binding.check(!changes && !(handler instanceof DetachedHandler));
      }
      return changes && (acts || phase == ActionPhase.PROBE || phase == ActionPhase.FOLLOW)
          ? binding.present()
          : List.of();
    } catch (RuntimeException e) {
      throw failures.map(
          e, new FailureMapper.Progress(phase.activityOf(handler.contract().name()), acts, false));
    }
  }

  static boolean ofTeam(ActionHandler<?, ?> handler) {
    return DeclaredAction.ofTeam(handler.contract()).isPresent();
  }

  /** Decodes the argument first, because a failure carries a proof only if its call was decoded. */
  private RuntimeException missing(String action, EncodedValues arguments) {
    try {
      var _ = arguments.get(0, RawValue.class);
      return handlers.missing(action);
    } catch (RunbookException e) {
      return e;
    }
  }

  private ActionCall call(ActionHandler<?, ?> handler, String name, EncodedValues arguments) {
    try {
      return arguments.get(0, ActionCall.class);
    } catch (RunbookException e) {
      // The payload failed verification, or the payload store did not return it.
      throw failures.map(
          e, new FailureMapper.Progress(name, handler.contract().risk().changes(), false));
    }
  }

  /**
   * A pause or freeze interrupts a change between two requests only if it is safe to repeat. Any
   * other change runs to its end, because half of it would be an unknown outcome.
   */
  private void pass(Switches.Change change, ContractFacts facts, boolean sent) {
    if (!sent || facts.repeat() == Repeat.SAFE) {
      credentials.checkBeforeSending(change.call());
      switches.check(change);
    } else {
      switches.checkActive();
    }
  }

  /**
   * Whether the call may make a change. With unknown constant inputs, the contract's base risk
   * applies.
   */
  private static boolean changes(ActionHandler<?, ?> handler, ActionCall call) {
    return handler.contract().choose(call.input()) instanceof ContractFacts facts
        ? facts.risk().changes()
        : handler.contract().risk().changes();
  }

  private static TemporalAttempt attempt(
      ActionHandler<?, ?> handler,
      ActionCall call,
      Proven proven,
      ActionPhase phase,
      ActivityTask task,
      TemporalAttempt.Pass pass) {
    return new TemporalAttempt(
            call,
            proven,
            task.heartbeats(),
            pass,
            new LineReports(
                line -> task.lines().accept(new LiveLine(call.step(), line)), task.nanos()),
            task.startToClose(),
            handler instanceof CleaningHandler
                    && task.heartbeat().isZero()
                    && phase != ActionPhase.LOOK
                    && phase != ActionPhase.VALUES
                ? HEARTBEAT_OF_A_READ
                : task.heartbeat(),
            task.nanos())
        .interruptible(call.execution().isPresent() || ofTeam(handler))
        .numbered(task.attempt())
        .sharing(task.shared());
  }
}
