package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.trust.Caller;
import dev.tasuki.activities.trust.Credentials;
import dev.tasuki.activity.ActionHandler;
import dev.tasuki.activity.ApprovedFacts;
import dev.tasuki.activity.DetachedHandler;
import dev.tasuki.attempt.ActionAnswer;
import dev.tasuki.attempt.ActionCall;
import dev.tasuki.attempt.Look;
import dev.tasuki.catalogue.ContractFacts;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.catalogue.http.HttpRequest;
import dev.tasuki.catalogue.script.ListHosts;
import dev.tasuki.catalogue.script.ReadScript;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.incidents.text.Bookkeeping;
import dev.tasuki.problem.ErrorCategory;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.LiveLine;
import dev.tasuki.protocol.activity.NextAnswer;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.SignedEntries;
import dev.tasuki.protocol.telemetry.LogFields;
import dev.tasuki.record.Mode;
import dev.tasuki.runbook.input.Inputs;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.trust.Proven;
import dev.tasuki.values.message.Text;
import io.temporal.activity.Activity;
import io.temporal.activity.DynamicActivity;
import io.temporal.common.converter.EncodedValues;
import io.temporal.common.converter.RawValue;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one activity of a worker: finds the handler of an action, or the engine's own activity, by
 * the activity's name (see {@link ActivityNames}), and calls it.
 */
public final class ActionActivity implements DynamicActivity {
  private static final Logger LOG = LoggerFactory.getLogger(ActionActivity.class);
  private static final Set<String> OF_THE_TARGET =
      Set.of(HttpRequest.NAME, RunScript.NAME, ReadScript.NAME, ListHosts.NAME);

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

  /**
   * A worker's handlers.
   *
   * @param credentials what a call has to show before a handler is called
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
    String name = task.name();
    EngineActivity<?, ?> own = engine.get(name);
    if (own != null) {
      return run(own, name, new AnswerOffload(task.encoder()), arguments);
    }
    String action = ActivityNames.actionOf(name);
    Optional<ActionHandler<?, ?>> handler = handlers.find(action);
    if (handler.isEmpty()) {
      throw failures.map(
          missing(action, arguments), new FailureMapper.Progress(name, false, false));
    }
    long began = System.nanoTime();
    ActionCall call = call(handler.get(), name, arguments);
    Object answer = run(handler.get(), name, task, call);
    return answer instanceof ActionAnswer first
            && !call.next().isEmpty()
            && !changes(handler.get(), call)
        ? readOn(first, call, Duration.ofNanos(System.nanoTime() - began), task)
        : answer;
  }

  /** The answer of a read, with the results of those that follow it and were quick. */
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
        .map(handler -> (ActionAnswer) run(handler, action, task, call));
  }

  private <I extends Record> Object run(
      EngineActivity<I, ?> activity, String name, AnswerOffload offload, EncodedValues arguments) {
    try {
      return offload.ready(activity.run(arguments.get(0, activity.input())));
    } catch (RuntimeException e) {
      throw failures.map(e, new FailureMapper.Progress(name, false, false));
    }
  }

  private Object run(ActionHandler<?, ?> handler, String name, ActivityTask task, ActionCall call) {
    try (LogFields _ =
        LogFields.ofRun(call.run().workflowId(), call.run().runbook(), call.target())
            .atStep(call.step())) {
      return checkAndRun(handler, name, task, call);
    }
  }

  private <I extends Record, O> Object checkAndRun(
      ActionHandler<I, O> handler, String name, ActivityTask task, ActionCall call) {
    AnswerOffload offload = new AnswerOffload(task.encoder());
    boolean changes = changes(handler, call) && acts(handler, name);
    Proven proven = check(handler, call, name, changes, task);
    Switches.Change change =
        new Switches.Change(
            call, proven.aside(), place(handler, call) != TargetKind.NONE, proven.requester());
    if (ActivityNames.isResetCheck(name)) {
      resetCheck.refuseIfOpen(handler.contract().name(), call, task);
      return offload.ready(Look.of(new TreeMap<>(), List.of(), Fidelity.NONE));
    }
    if (changes && !ActivityNames.isProbe(name)) {
      resetCheck.refuseIfOpen(handler.contract().name(), call, task);
      try {
        pass(change, handler.contract().facts(call.input()), false);
      } catch (RuntimeException e) {
        throw failures.map(e, new FailureMapper.Progress(name, true, false));
      }
    }
    TemporalAttempt.Pass pass =
        sent -> {
          if (changes) {
            pass(change, handler.contract().facts(call.input()), sent);
          }
        };
    try (TemporalAttempt attempt = attempt(handler, call, proven, task, pass)) {
      AttemptJournal record = new AttemptJournal(journal, handler.contract(), attempt, task);
      try {
        if (ActivityNames.isIdentify(name)) {
          return offload.ready(
              ApprovedFacts.withImplementation(
                  handler, Look.of(new TreeMap<>(), List.of(), Fidelity.NONE)));
        }
        I input = Inputs.decode(handler.contract(), call.input());
        if (ActivityNames.isLook(name)) {
          return offload.ready(
              ApprovedFacts.withImplementation(handler, handler.look(input, attempt)));
        }
        if (ActivityNames.isCleanUp(name)) {
          new AttemptCleanUp<>(handler, input, attempt).forRun();
          LOG.info("Cleaned up after {} of {}", call.step(), call.run().workflowId());
          return offload.ready(true);
        }
        if (handler instanceof DetachedHandler<I, O> detached) {
          return offload.ready(
              new DetachedCalls(answers).run(detached, name, input, attempt, record));
        }
        if (ActivityNames.isProbe(name)) {
          return offload.ready(
              answers.reduced(
                  record.probed(Answers.recordedProbe(() -> handler.probe(input, attempt))),
                  handler,
                  call));
        }
        if (changes) {
          record.intend();
        }
        ActionAnswer answer = act(handler, input, attempt).audited(attempt.auditIds());
        record.answered(answer);
        if (changes) {
          LOG.info(
              "{} at {} of {} {}",
              name,
              call.step(),
              call.run().workflowId(),
              answer.changed() ? "has made its change" : "had nothing to change");
        }
        return attempt.sent() ? offload.readyAfterChange(answer, attempt) : offload.ready(answer);
      } catch (AttemptJournal.HistoryLost e) {
        throw e.asFailure();
      } catch (RuntimeException e) {
        throw record.failed(
            failures.map(
                e,
                new FailureMapper.Progress(
                    name,
                    changes && !ActivityNames.isProbe(name),
                    attempt.sent(),
                    attempt.auditIds(),
                    attempt.noted(),
                    attempt.untouched())));
      }
    }
  }

  /** A script's probe runs under the same identity as the script, so it is checked like it. */
  private static boolean acts(ActionHandler<?, ?> handler, String activity) {
    return !previews(activity)
        && !ActivityNames.isCleanUp(activity)
        && !(handler instanceof DetachedHandler
            ? DetachedCalls.attends(activity)
            : ActivityNames.isProbe(activity));
  }

  private static boolean previews(String activity) {
    return ActivityNames.isLook(activity)
        || ActivityNames.isIdentify(activity)
        || ActivityNames.isResetCheck(activity);
  }

  private static boolean ofTeam(ActionHandler<?, ?> handler) {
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
      // It is not proven, or the payload store did not give it out.
      throw failures.map(
          e, new FailureMapper.Progress(name, handler.contract().risk().changes(), false));
    }
  }

  /**
   * A change of several requests stops between two of them only where it can go on from there; any
   * other one is finished once it has begun, since half of it would be an unknown outcome.
   */
  private void pass(Switches.Change change, ContractFacts facts, boolean sent) {
    if (!sent || facts.repeat() == Repeat.SAFE) {
      switches.check(change);
    }
  }

  /** Verifies the call. No request or heartbeat is sent for a call that fails verification. */
  private Proven check(
      ActionHandler<?, ?> handler,
      ActionCall call,
      String name,
      boolean changes,
      ActivityTask task) {
    try {
      ContractFacts facts = handler.contract().facts(call.input());
      Caller caller =
          task.caller()
              .orElseThrow(
                  () -> new RunbookException(RunbookError.RUN_UNPROVEN, Text.of("call.no-run")));
      credentials.checkContract(call, handler.contract(), DetachedCalls.use(name, call), caller);
      TargetKind place = placeForRights(handler, call, changes);
      if (place != TargetKind.NONE) {
        credentials.checkTarget(call, place, changes, caller);
      }
      boolean detached = handler instanceof DetachedHandler && !previews(name);
      if (changes || (detached && acts(handler, name) && call.approval().isPresent())) {
        Proven proven = credentials.checkChange(call, facts, caller);
        if (!ActivityNames.isProbe(name)) {
          ApprovedFacts.checkImplementation(handler, call);
        }
        return proven;
      }
      return detached || ActivityNames.isCleanUp(name)
          ? credentials.checkStep(call, facts, caller)
          : credentials.checkRun(call, caller);
    } catch (RuntimeException e) {
      if (e instanceof RunbookException refused
          && (refused.error().category() == ErrorCategory.DENIED
              || refused.error() == RunbookError.APPROVAL_STALE)) {
        LOG.warn(
            "{}: {} of run \"{}\" refused: {}",
            refused.error().id(),
            name,
            task.workflowId(),
            refused.getMessage());
        SignedEntries.refused(journal, task.workflowId(), refused);
      }
      throw failures.map(e, new FailureMapper.Progress(name, changes, false));
    }
  }

  /**
   * A change in another system, such as a commit or a silence, uses no identity of the step's
   * target. It is made for that target all the same, so it needs the right to execute there.
   */
  private static TargetKind placeForRights(
      ActionHandler<?, ?> handler, ActionCall call, boolean changes) {
    TargetKind place = place(handler, call);
    return place == TargetKind.NONE && changes && !Bookkeeping.is(handler.contract().name())
        ? kindOfTarget(call)
        : place;
  }

  /**
   * A team's own APIs, runners, plug-ins and workflows are part of the step's target, for freezes
   * and for who may work there.
   */
  private static TargetKind place(ActionHandler<?, ?> handler, ActionCall call) {
    TargetKind declared = handler.contract().place();
    boolean ofTheTarget =
        OF_THE_TARGET.contains(handler.contract().name())
            || (declared == TargetKind.NONE && ofTeam(handler));
    return ofTheTarget ? kindOfTarget(call) : declared;
  }

  private static TargetKind kindOfTarget(ActionCall call) {
    return call.target().kind().equals("cluster") ? TargetKind.CLUSTER : TargetKind.ACCOUNT;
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
                    && !previews(task.name())
                ? HEARTBEAT_OF_A_READ
                : task.heartbeat(),
            task.nanos())
        .interruptible(call.execution().isPresent() || ofTeam(handler))
        .numbered(task.attempt());
  }

  private <I extends Record, O> ActionAnswer act(
      ActionHandler<I, O> handler, I input, TemporalAttempt attempt) {
    ActionCall call = attempt.call();
    ContractFacts facts = handler.contract().facts(call.input());
    if (call.mode() != Mode.EXECUTE && facts.risk().lasts()) {
      throw new RunbookException(
          RunbookError.NOT_ALLOWED,
          Text.of("call.read-only", handler.contract().name(), call.mode().word()));
    }
    ApprovedFacts.checkBeforeOverriddenAct(handler, input, attempt);
    ActionAnswer answer;
    try {
      answer =
          Answers.recorded(
              () ->
                  ofTeam(handler)
                      ? attempt.interruptibly(() -> handler.act(input, attempt))
                      : handler.act(input, attempt));
    } catch (RuntimeException e) {
      throw new AttemptCleanUp<>(handler, input, attempt).after(e);
    }
    return answers
        .reduced(answer, facts, call)
        .advising(answer.changed() ? attempt.advice() : List.of());
  }
}
