package dev.tasuki.workflows.interpreter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.protocol.lock.LockUpdate;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.testing.Reply;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.FixOrigin;
import dev.tasuki.runs.signed.Occasion;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.TakeRecord;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.interpreter.protocol.SizeLimits;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Simulates everything outside the machine: answers calls as scripted, lets timers fire in order,
 * sends what users say; records what was done.
 */
final class World extends Seen<World> {
  static final String BUNDLE = "3f2a9c1@0123456789ab by reviewer-1";
  static final String ID = "node-replace:prod-a:7f3ak29q5d";
  static final Person HANAKO = new Person("hanako", List.of("@sre"));
  static final Person TARO = new Person("taro", List.of("@dba", "@sre"));
  static final Person REQUESTER = new Person("ichiro", List.of("@sre"));
  static final Person STRANGER = new Person("jiro", List.of("@sales"));
  static final Instant BEGIN = Instant.parse("2026-11-22T09:00:00Z");
  static final RunReference RUN = new RunReference(ID, "first-run-id", "node-replace");

  private final Papers papers = new Papers(RUN, this::view, () -> this.now);
  private final LockTalk locks = new LockTalk(RUN, made);
  private final Timers timers = new Timers();
  private final Deque<RunOrder.Call> calls = new ArrayDeque<>();
  final List<RunOrder.Call> silent = new ArrayList<>();
  final List<RunOrder.StartTimer> started = new ArrayList<>();
  final List<String> cancelled = new ArrayList<>();
  final List<RunOrder.StartChild> children = new ArrayList<>();
  final List<String> released = new ArrayList<>();
  final List<RunOrder.SwitchChild> told = new ArrayList<>();
  final List<String> left = new ArrayList<>();
  final List<String> toldOfAlert = new ArrayList<>();
  private final Rebuilt machine;
  private Optional<RunOrder.Finish> finish = Optional.empty();
  private Instant now = BEGIN;

  World(PinnedRunbook runbook, Mode mode) {
    this(runbook, mode, new TreeMap<>());
  }

  World(PinnedRunbook runbook, Mode mode, SortedMap<String, Object> parameters) {
    this(runbook, mode, parameters, Optional.empty(), Optional.empty());
  }

  private World(
      PinnedRunbook runbook,
      Mode mode,
      SortedMap<String, Object> parameters,
      Optional<AlertOrigin> alert,
      Optional<Occasion> occasion) {
    this(new Rebuilt(runbook, REQUESTER, mode, parameters, alert, occasion));
  }

  private World(Rebuilt machine) {
    this.machine = machine;
  }

  static World scheduled(Step... steps) {
    return new World(
        new Rebuilt(
            SampleRunbooks.of(steps),
            new Person("schedule:node-replace", List.of()),
            Mode.EXECUTE,
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty()));
  }

  static World withoutTarget(Step... steps) {
    return new World(
        new Rebuilt(
            SampleRunbooks.of(steps),
            Target.none(),
            REQUESTER,
            Mode.EXECUTE,
            new TreeMap<>(),
            Optional.empty(),
            Optional.empty()));
  }

  /** A run that an alert has started. */
  static World alerted(PinnedRunbook runbook) {
    AlertOrigin alert =
        new AlertOrigin("main", "f1", "KubeNodeNotReady", "Node is not ready.", "", BEGIN);
    return new World(runbook, Mode.EXECUTE, new TreeMap<>(), Optional.of(alert), Optional.empty());
  }

  /** A run that an agent has started for the requester. */
  static World proposed(Step... steps) {
    return proposed(SampleRunbooks.of(steps));
  }

  static World proposed(PinnedRunbook runbook) {
    Occasion occasion = new Occasion("", false).proposedBy("api:holmes");
    return new World(
        runbook, Mode.EXECUTE, new TreeMap<>(), Optional.empty(), Optional.of(occasion));
  }

  /** The run of the fix of a diagnosis. */
  static World fixing(FixOrigin origin, Step... steps) {
    return new World(
        SampleRunbooks.of(steps),
        Mode.EXECUTE,
        new TreeMap<>(),
        Optional.empty(),
        Optional.of(new Occasion("", false).fixing(origin)));
  }

  /** A run that is limited to the unfinished items of another. */
  static World rerunning(World first, PinnedRunbook runbook) {
    Occasion occasion = new Occasion("", false).limitedTo(first.machine.now().failedItems());
    return new World(
        runbook, Mode.EXECUTE, new TreeMap<>(), Optional.empty(), Optional.of(occasion));
  }

  static World of(Step... steps) {
    return of(SampleRunbooks.of(steps));
  }

  static World of(PinnedRunbook runbook) {
    return new World(runbook, Mode.EXECUTE);
  }

  @Override
  World self() {
    return this;
  }

  // Time and events.

  World within(SizeLimits limits) {
    machine.limits = limits;
    return this;
  }

  long weight() {
    return machine.now().weight();
  }

  World go() {
    return after(new Event.Started(RuleChange.LATEST));
  }

  /** A run that an older build has begun. */
  World goBy(int semantics) {
    return after(new Event.Started(semantics));
  }

  World alertResolved() {
    return after(new Event.AlertResolved(now));
  }

  /** The event, and all that comes of it at once. */
  private World after(Event event) {
    handle(event);
    return answerCalls();
  }

  private void handle(Event event) {
    for (RunOrder order : machine.handle(event, now)) {
      assertThat(finish).as("orders after the end").isEmpty();
      switch (order) {
        case RunOrder.Call call -> {
          made.add(call);
          calls.add(call);
        }
        case RunOrder.StartTimer timer -> {
          started.add(timer);
          timers.start(timer.id(), now.plus(timer.duration()));
        }
        case RunOrder.CancelTimer timer -> timers.cancel(timer.id());
        case RunOrder.CancelCall call -> cancelled.add(call.id());
        case RunOrder.StartChild child -> children.add(child);
        case RunOrder.LeaveChild child -> left.add(child.workflowId());
        case RunOrder.SwitchChild child -> told.add(child);
        case RunOrder.TellAlertOver child -> toldOfAlert.add(child.workflowId());
        case RunOrder.ReleaseLock lock -> released.add(lock.key());
        case RunOrder.Finish end -> finish = Optional.of(end);
      }
    }
  }

  private World answerCalls() {
    while (!calls.isEmpty()) {
      RunOrder.Call call = calls.removeFirst();
      switch (replyTo(call)) {
        case Reply.Says says -> {
          handle(new Event.Answered(call.id(), says.answer()));
          if (call.input() instanceof LockRequest lock && !busy.contains(lock.key())) {
            handle(locks.news(lock, LockUpdate.Word.GRANTED, 0));
          }
        }
        case Reply.Fails fails -> handle(new Event.Failed(call.id(), fails.failure()));
        case Reply.Silence _ -> silent.add(call);
      }
    }
    return this;
  }

  /** The lock that was asked for last is the run's; one never asked for is given all the same. */
  World granted(String lock) {
    return told(lock, LockUpdate.Word.GRANTED, 0);
  }

  World granted(LockRequest request) {
    return after(locks.news(request, LockUpdate.Word.GRANTED, 0));
  }

  World told(String lock, LockUpdate.Word word, int place) {
    return after(locks.news(asked(lock), word, place));
  }

  LockRequest asked(String lock) {
    return locks.asked(lock);
  }

  TakeRecord take(String lock) {
    return papers.take(lock);
  }

  World send(TakeRecord take) {
    return send(Letter.of(take));
  }

  String refusal(TakeRecord take) {
    return refusal(Letter.of(take));
  }

  /** The last child comes to its end. */
  World childEnds(RunState outcome, SortedMap<String, Object> outputs, String... left) {
    RunOrder.StartChild child = children.getLast();
    return after(
        new Event.ChildEnded(
            child.id(),
            child.start().workflowId(),
            outcome,
            Text.literal("so"),
            outputs,
            List.of(left),
            Alterations.NONE));
  }

  RunOrder.Finish finish() {
    return finish.orElseThrow();
  }

  /** The silent call of an activity comes to its end after all. */
  World ends(String activity, CallFailure failure) {
    RunOrder.Call call = takeSilent(activity);
    return after(new Event.Failed(call.id(), failure));
  }

  World ends(String activity) {
    return answers(activity, Map.of());
  }

  /** The silent call of an activity is answered after all. */
  World answers(String activity, Map<String, Object> output) {
    RunOrder.Call call = takeSilent(activity);
    return after(new Event.Answered(call.id(), new ActionAnswer(new TreeMap<>(output), true)));
  }

  World endsWith(String activity, Object answer) {
    return after(new Event.Answered(takeSilent(activity).id(), answer));
  }

  private RunOrder.Call takeSilent(String activity) {
    RunOrder.Call call =
        silent.stream().filter(c -> c.activity().equals(activity)).findFirst().orElseThrow();
    silent.remove(call);
    return call;
  }

  /** Lets time pass; timers fire on the way. */
  World pass(Duration duration) {
    Instant until = now.plus(duration);
    for (var next = timers.next(until); next.isPresent(); next = timers.next(until)) {
      now = next.get().at();
      after(new Event.TimerFired(next.get().id()));
    }
    now = until;
    return this;
  }

  /** It is later, and no timer has fired yet: Temporal may bring what a person sends first. */
  World later(Duration duration) {
    now = now.plus(duration);
    return this;
  }

  World leaveRequested() {
    return after(new Event.LeaveRequested("so it is wanted"));
  }

  /** As an earlier release has taken it. */
  World cancelInTemporal() {
    return after(new Event.CancelRequested("by hand"));
  }

  World cancelOutside() {
    return after(new Event.CancelledOutside("by hand"));
  }

  World cancelByParent() {
    return after(new Event.CancelledByParent());
  }

  /** Its history is long: it is to go on in another execution. */
  World rest() {
    machine.now().rest();
    return this;
  }

  World lifted() {
    return after(new Event.SwitchLifted());
  }

  /** A person pauses or resumes the run. */
  World turn(boolean paused) {
    now = now.plusSeconds(1);
    return send(Letter.of(papers.turn(paused)));
  }

  void refused(SwitchRecord order, RunbookError code) {
    refused(Letter.of(order), code);
  }

  // Users.

  private World send(Letter letter) {
    letter.check().accept(machine.now(), now);
    return after(letter.event());
  }

  private void refused(Letter letter, RunbookError code) {
    assertThatThrownBy(() -> letter.check().accept(machine.now(), now))
        .isInstanceOfSatisfying(RunbookException.class, e -> assertThat(e.error()).isEqualTo(code));
  }

  private String refusal(Letter letter) {
    return letter.refusal(machine.now(), now);
  }

  DecisionRecord decision(Person person, Verdict verdict) {
    return papers.decision(person, verdict);
  }

  World approve(Person person) {
    return send(decision(person, Verdict.APPROVE));
  }

  World deny(Person person) {
    return send(decision(person, Verdict.DENY));
  }

  World send(DecisionRecord decision) {
    return send(Letter.of(decision));
  }

  void refused(DecisionRecord decision, RunbookError code) {
    refused(Letter.of(decision), code);
  }

  String refusal(DecisionRecord decision) {
    return refusal(Letter.of(decision));
  }

  CommandRecord order(WayOn way, String step, boolean undo) {
    return papers.order(way, step, undo);
  }

  CommandRecord order(WayOn way, String step, SortedMap<String, Object> fields, String proof) {
    return papers.order(way, step, fields, proof);
  }

  String refusal(CommandRecord command) {
    return refusal(Letter.of(command));
  }

  World send(CommandRecord command) {
    return send(Letter.of(command));
  }

  void refused(CommandRecord command, RunbookError code) {
    refused(Letter.of(command), code);
  }

  void checkInputs(CommandRecord command) {
    machine.now().checkInputs(command);
  }

  AnswerRecord answer(Person person, String step, SortedMap<String, Object> fields) {
    return papers.answer(person, step, fields);
  }

  World send(AnswerRecord answer) {
    return send(Letter.of(answer));
  }

  String refusal(AnswerRecord answer) {
    return refusal(Letter.of(answer));
  }

  World retry(String step) {
    return send(order(WayOn.RETRY, step, false));
  }

  World skip(String step) {
    return send(order(WayOn.SKIP, step, false));
  }

  World happened(String step) {
    return send(order(WayOn.DONE, step, false));
  }

  World pass(String step) {
    return send(order(WayOn.PASS, step, false));
  }

  World abort(String step, boolean undo) {
    return send(order(WayOn.ABORT, step, undo));
  }

  World undo(String step) {
    return send(order(WayOn.UNDO, step, false));
  }

  // What it says of itself.

  @Override
  RunView view() {
    return machine.now().view();
  }

  List<String> objects() {
    return machine.now().objects();
  }

  Optional<RunView> folded(ItemSelection selection) {
    return machine.now().folded(selection);
  }

  Optional<String> told(String clickId, Person person) {
    return reply(clickId, person).map(Text::english);
  }

  Optional<Text> reply(String clickId, Person person) {
    return machine.now().told(clickId, person);
  }

  String memory() {
    return Json.write(machine.now().memory());
  }

  @Override
  Optional<RunOrder.Finish> finished() {
    return finish;
  }
}
