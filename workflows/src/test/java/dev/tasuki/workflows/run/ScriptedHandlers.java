package dev.tasuki.workflows.run;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.Announced;
import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.protocol.activity.CancelledRun;
import dev.tasuki.protocol.activity.Canceller;
import dev.tasuki.protocol.activity.ComparedValues;
import dev.tasuki.protocol.activity.EvidenceReference;
import dev.tasuki.protocol.activity.EvidenceRequest;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.NextAnswer;
import dev.tasuki.protocol.activity.NextRead;
import dev.tasuki.protocol.activity.TargetRequest;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.GateRequest;
import dev.tasuki.protocol.lock.LockAnswer;
import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.protocol.pause.SwitchWait;
import dev.tasuki.protocol.pause.SwitchWaits;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import io.temporal.activity.Activity;
import io.temporal.activity.DynamicActivity;
import io.temporal.common.converter.EncodedValues;
import io.temporal.failure.ApplicationFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Answers every activity, or fails it as told; records what was called. */
public final class ScriptedHandlers implements DynamicActivity {
  public final Queue<String> acted = new ConcurrentLinkedQueue<>();

  /** With what each attempt was told of the ones before. */
  final Queue<Optional<SortedMap<String, Object>>> hinted = new ConcurrentLinkedQueue<>();

  final Queue<Announcement> announced = new ConcurrentLinkedQueue<>();
  private final ConcurrentSkipListMap<String, ApplicationFailure> failing =
      new ConcurrentSkipListMap<>();
  private final ConcurrentSkipListMap<String, Runnable> working = new ConcurrentSkipListMap<>();
  final Queue<String> stored = new ConcurrentLinkedQueue<>();
  private final ConcurrentSkipListMap<String, SortedMap<String, Object>> outputs =
      new ConcurrentSkipListMap<>();

  /** The steps that each attempt did, with spaces between them. */
  final Queue<String> activities = new ConcurrentLinkedQueue<>();

  /** Whether the reads that follow a read are done with it. */
  volatile boolean readsOn = true;

  private final ConcurrentSkipListMap<String, RunbookError> failingAsNext =
      new ConcurrentSkipListMap<>();

  /** What the next calls that follow a script find. After these, it has succeeded. */
  final Queue<ExecutionReport> reports = new ConcurrentLinkedQueue<>();

  private volatile boolean slackDead;

  /** So many announcements are told to come back in ten minutes. */
  final AtomicInteger outOfTurn = new AtomicInteger();

  private volatile Consumer<LockRequest> locks = request -> {};

  /** Where requests for locks are carried to. */
  void locksBy(Consumer<LockRequest> carry) {
    locks = carry;
  }

  /** The next call of this activity fails. */
  public void failOnce(String activity, RunbookError code) {
    failing.put(activity, ApplicationFailure.newNonRetryableFailure("it said so", code.id()));
  }

  /** The same, saying more. */
  void failOnce(String activity, RunbookError code, Object details) {
    failing.put(
        activity, ApplicationFailure.newNonRetryableFailure("it said so", code.id(), details));
  }

  /** This step fails where it follows another read. */
  void failAsNext(String step, RunbookError code) {
    failingAsNext.put(step, code);
  }

  /** While an attempt at this action is under way, this happens. */
  public void meanwhile(String activity, Runnable what) {
    working.put(activity, what);
  }

  /** What this action answers from now on. */
  public void answer(String activity, String name, Object value) {
    outputs.computeIfAbsent(activity, _ -> new TreeMap<>()).put(name, value);
  }

  void killSlack() {
    slackDead = true;
  }

  void restoreSlack() {
    slackDead = false;
  }

  @Override
  public Object execute(EncodedValues arguments) {
    String name = Activity.getExecutionContext().getInfo().getActivityType();
    ApplicationFailure failure = failing.remove(name);
    if (name.equals(ActivityNames.GATE_POLICY)) {
      var _ = arguments.get(0, GateRequest.class);
      return new GatePolicy(List.of(List.of("@sre")), Duration.ofMinutes(30), Duration.ofHours(1));
    }
    if (name.equals(ActivityNames.LOCK)) {
      LockRequest request = arguments.get(0, LockRequest.class);
      locks.accept(request);
      return new LockAnswer(request.key());
    }
    if (name.equals(ActivityNames.SWITCHES)) {
      return new SwitchWaits(arguments.get(0, SwitchWait.class).run().workflowId());
    }
    if (name.equals(ActivityNames.EVIDENCE)) {
      stored.add(arguments.get(0, EvidenceRequest.class).title());
      return new EvidenceReference("sha256:" + "0".repeat(64));
    }
    if (name.equals(ActivityNames.TARGET)) {
      String place = arguments.get(0, TargetRequest.class).name();
      return new Target(place, "cluster", "other", "eu-west-1", "staging", "@dba");
    }
    if (name.equals(ActivityNames.ANNOUNCE)) {
      return announce(arguments.get(0, Announcement.class));
    }
    if (name.equals(ActivityNames.PAUSE_CANCELLED)) {
      return new CancelledRun("", true);
    }
    if (name.equals(ActivityNames.CANCELLER)) {
      return new Canceller("");
    }
    ActionCall call = arguments.get(0, ActionCall.class);
    if (ActionPhase.of(name) == ActionPhase.VALUES) {
      return ComparedValues.of(Map.of(), Map.of());
    }
    if (ActionPhase.of(name) == ActionPhase.LOOK
        || ActionPhase.of(name) == ActionPhase.RESET_CHECK) {
      working.getOrDefault(name, () -> {}).run();
      SortedMap<String, Object> facts = new TreeMap<>();
      facts.put("uid", "u1");
      return new Look(facts, List.of("evicts 7 pods"), Fidelity.FULL);
    }
    if (ActionPhase.of(name) == ActionPhase.RESERVE) {
      return new Execution.Reserved(call.step());
    }
    if (ActionPhase.of(name) == ActionPhase.FOLLOW) {
      return Optional.ofNullable(reports.poll())
          .orElseGet(() -> new ExecutionReport.Succeeded(answerOf(name)));
    }
    if (ActionPhase.of(name) == ActionPhase.RELEASE
        || ActionPhase.of(name) == ActionPhase.CLEAN_UP) {
      return true;
    }
    acted.add(call.step());
    hinted.add(call.hint());
    Optional.ofNullable(working.get(name)).ifPresent(Runnable::run);
    if (failure != null) {
      throw failure;
    }
    List<NextAnswer> next = readsOn ? next(call.next()) : List.of();
    activities.add(
        call.step() + next.stream().map(one -> " " + one.step()).collect(Collectors.joining()));
    return answerOf(name).followedBy(next);
  }

  private ActionAnswer answerOf(String action) {
    return new ActionAnswer(outputs.getOrDefault(action, new TreeMap<>()), true);
  }

  private List<NextAnswer> next(List<NextRead> reads) {
    List<NextAnswer> results = new ArrayList<>();
    for (NextRead read : reads) {
      acted.add(read.step());
      RunbookError code = failingAsNext.get(read.step());
      if (code != null) {
        results.add(
            NextAnswer.failed(
                read.step(),
                new FailureDetails(
                    code.id(),
                    Text.unkeyed("it said so"),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty())));
        break;
      }
      results.add(NextAnswer.of(read.step(), answerOf(read.action())));
    }
    return results;
  }

  private Announced announce(Announcement announcement) {
    if (slackDead) {
      throw ApplicationFailure.newNonRetryableFailure("no such channel", "TSK406");
    }
    if (outOfTurn.getAndDecrement() > 0) {
      return new Announced(
          announcement.messages(), Optional.of(new Announced.Later(Duration.ofMinutes(10), true)));
    }
    announced.add(announcement);
    SortedMap<String, String> messages = new TreeMap<>();
    messages.put("run", "C1:1");
    return new Announced(messages);
  }
}
