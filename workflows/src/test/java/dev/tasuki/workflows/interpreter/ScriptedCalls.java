package dev.tasuki.workflows.interpreter;

import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.Canceller;
import dev.tasuki.protocol.activity.EvidenceReference;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.protocol.activity.TargetRequest;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.ReviewAsked;
import dev.tasuki.protocol.lock.LockAnswer;
import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.protocol.notice.PageRequest;
import dev.tasuki.protocol.notice.Paged;
import dev.tasuki.protocol.pause.Standstill;
import dev.tasuki.protocol.pause.SwitchWaits;
import dev.tasuki.protocol.standing.StandingClaim;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What activities come to, as a test says it; what it leaves out goes well. */
abstract class ScriptedCalls<W> {
  private final SortedMap<String, Deque<Reply>> script = new TreeMap<>();
  private GatePolicy policy =
      new GatePolicy(List.of(List.of("@sre", "@dba")), Duration.ofMinutes(30), Duration.ofHours(1));
  final List<RunOrder.Call> made = new ArrayList<>();

  /** Locks that somebody else has. */
  final List<String> busy = new ArrayList<>();

  /** What a call comes to. */
  sealed interface Reply {
    record Says(Object answer) implements Reply {}

    record Fails(CallFailure failure) implements Reply {}

    /** Nothing comes until the test says so. */
    record Silence() implements Reply {}
  }

  abstract W self();

  W policy(GatePolicy policy) {
    this.policy = policy;
    return self();
  }

  private W reply(String activity, Reply reply) {
    script.computeIfAbsent(activity, _ -> new ArrayDeque<>()).add(reply);
    return self();
  }

  W says(String activity, String field, Object value) {
    SortedMap<String, Object> output = new TreeMap<>();
    output.put(field, value);
    return reply(activity, new Reply.Says(new ActionAnswer(output, true)));
  }

  W says(String activity, SortedMap<String, Object> output) {
    return reply(activity, new Reply.Says(new ActionAnswer(output, true)));
  }

  W answers(String activity, ActionAnswer answer) {
    return reply(activity, new Reply.Says(answer));
  }

  W changesNothing(String activity) {
    return reply(activity, new Reply.Says(new ActionAnswer(new TreeMap<>(), false)));
  }

  W seesUid(String action, String uid) {
    SortedMap<String, Object> facts = new TreeMap<>();
    facts.put("uid", uid);
    facts.put("resourceVersion", String.valueOf(made.size()));
    return reply(
        action + "/look", new Reply.Says(new Look(facts, List.of("evicts 7 pods"), Fidelity.FULL)));
  }

  W foresees(String action, List<Text> effects) {
    SortedMap<String, Object> facts = new TreeMap<>();
    facts.put("uid", "u1");
    return reply(action + "/look", new Reply.Says(Look.of(facts, effects, Fidelity.FULL)));
  }

  /** The next preview of an action also finds what would be lost. */
  W seesLost(String action, String... lost) {
    SortedMap<String, Object> facts = new TreeMap<>();
    facts.put("uid", "u1");
    facts.put("lost", List.of(lost));
    return reply(action + "/look", new Reply.Says(new Look(facts, List.of(), Fidelity.FULL)));
  }

  W fails(String activity, RunbookError code) {
    return fails(activity, code, "it said so");
  }

  W fails(String activity, RunbookError code, String message) {
    return fails(activity, code, Text.unkeyed(message));
  }

  W fails(String activity, RunbookError code, Text message) {
    return reply(activity, new Reply.Fails(CallFailure.reported(code, message)));
  }

  /** The handler, or its target, refuses it: nothing was changed. */
  W refuses(String activity, RunbookError code, String message) {
    return reply(activity, new Reply.Fails(CallFailure.refused(code, Text.unkeyed(message))));
  }

  W throttled(String activity, Duration delay) {
    return reply(
        activity,
        new Reply.Fails(
            failure(RunbookError.TARGET_THROTTLED, "slow down")
                .with("delay", Optional.of(delay))
                .result()));
  }

  W loses(String activity) {
    SortedMap<String, Object> hint = new TreeMap<>();
    hint.put("evicted", 3);
    return reply(
        activity,
        new Reply.Fails(
            failure(RunbookError.OUTCOME_UNKNOWN, "no answer came")
                .with("lost", true)
                .with("hint", Optional.of(hint))
                .result()));
  }

  /** The handler sees that the run was set back, and does not act. */
  W setBack(String activity, String reset) {
    return reply(
        activity,
        new Reply.Fails(
            failure(RunbookError.RUN_RESET, "did not act")
                .with("reset", Optional.of(reset))
                .result()));
  }

  /** A switch keeps the handler from acting. */
  W switchedOff(String activity, Standstill by) {
    return reply(
        activity,
        new Reply.Fails(
            failure(
                    by.kind() == Standstill.Kind.PAUSE ? RunbookError.PAUSED : RunbookError.FROZEN,
                    "target prod-a is paused by taro")
                .with("standstill", Optional.of(by))
                .result()));
  }

  W neverStarts(String activity) {
    return reply(
        activity,
        new Reply.Fails(
            failure(RunbookError.NO_WORKER, "no worker").with("neverStarted", true).result()));
  }

  W probes(String action, ProbeAnswer answer) {
    return reply(action + "/probe", new Reply.Says(answer));
  }

  W reports(String action, ExecutionReport report) {
    return reply(ActionPhase.FOLLOW.activityOf(action), new Reply.Says(report));
  }

  W pages(Paged paged) {
    return reply(ActivityNames.PAGE, new Reply.Says(paged));
  }

  W hangs(String activity) {
    return reply(activity, new Reply.Silence());
  }

  Reply replyTo(RunOrder.Call call) {
    Deque<Reply> scripted = script.get(call.activity());
    if (scripted != null && !scripted.isEmpty()) {
      return scripted.removeFirst();
    }
    SortedMap<String, Object> uid = new TreeMap<>();
    uid.put("uid", "u1");
    return new Reply.Says(
        switch (call.kind()) {
          case READ, CHANGE, START_READ -> new ActionAnswer(new TreeMap<>(), true);
          case RESERVE -> new Execution.Reserved(call.id());
          case FOLLOW -> new ExecutionReport.Succeeded(new ActionAnswer(new TreeMap<>(), true));
          case RELEASE -> true;
          case LOOK -> new Look(uid, List.of(), Fidelity.FULL);
          case PROBE -> new ProbeAnswer.CannotTell("nobody scripted it");
          case POLICY -> policy;
          case PLACE -> place((TargetRequest) call.input());
          case LOCK -> new LockAnswer(((LockRequest) call.input()).key());
          case EVIDENCE -> new EvidenceReference("sha256:" + "0".repeat(64));
          case PAGE -> new Paged(((PageRequest) call.input()).groups(), List.of());
          case SWITCHES -> new SwitchWaits("run");
          case STANDING -> new StandingClaim.Verdict(Optional.empty(), List.of());
          case REVIEW -> new ReviewAsked("review");
          case CANCELLER -> new Canceller("tctl@night");
          case STARTER -> call.input();
        });
  }

  private static Target place(TargetRequest request) {
    return new Target(request.name(), "cluster", "other", "eu-west-1", "staging", "@dba");
  }

  static Copy<CallFailure> failure(RunbookError code, String message) {
    return Copy.of(CallFailure.reported(code, Text.unkeyed(message)));
  }
}
