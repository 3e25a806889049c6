package dev.tasuki.simulator;

import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.TakeRecord;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.view.StepView;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.runs.view.parts.OpenItems;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.workflows.interpreter.protocol.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The people who answer runs. They see only the run's view and the targets. */
final class Responders {
  static final Person REQUESTER = member("requester");
  static final Person RESPONDER = member("responder");
  static final List<String> APPROVERS = List.of("approver1", "approver2", "approver3");

  private static final Duration USUAL_DELAY = Duration.ofSeconds(1);

  private final Scene scene;
  private final Set<OpenApproval> refused = new HashSet<>();
  private final Set<List<Object>> noticed = new HashSet<>();
  private final Map<StepId, Integer> answers = new HashMap<>();

  Responders(Scene scene) {
    this.scene = scene;
  }

  private static Person member(String name) {
    return new Person(name, List.of("@sre"));
  }

  /** Plans an answer to each question that is new. */
  void notice(Engine.Questions asked) {
    notice(
        asked,
        OpenItems::approvals,
        it -> List.of(it.gate(), "gate", it.revision(), it.asked()),
        this::decide);
    notice(
        asked,
        OpenItems::held,
        it -> List.of(it.path(), "hold", it.revision(), it.since()),
        this::resolve);
    notice(
        asked,
        OpenItems::forms,
        it -> List.of(it.path(), "form", it.revision(), it.asked()),
        this::fillIn);
    scene.timed.notice(asked);
  }

  private <T> void notice(
      Engine.Questions asked,
      Function<OpenItems, List<T>> kind,
      Function<T, List<Object>> identity,
      BiConsumer<RunReference, T> answer) {
    String run = asked.run().workflowId();
    for (T question : kind.apply(asked.open())) {
      List<Object> id = identity.apply(question);
      if (!noticed.add(List.of(run, id))) {
        continue;
      }
      String point = run + " " + id.get(0) + " " + id.get(1);
      if (question instanceof HeldStep held) {
        scene.say("%s: %s %s", point, held.code(), held.why());
      }
      scene
          .interruption(run, point + " is open", 0.1)
          .ifPresent(it -> scene.clock.after(USUAL_DELAY.dividedBy(2), it));
      Duration delay = delay(point, question);
      scene.disturbFor(delay);
      scene.clock.after(
          delay,
          () -> {
            scene
                .engine
                .questions(run)
                .ifPresent(now ->
                    kind.apply(now.open()).stream()
                        .filter(it -> identity.apply(it).equals(id))
                        .forEach(it -> answer.accept(now.run(), it)));
            noticed.remove(List.of(run, id));
            scene.engine.questions(run).ifPresent(this::notice);
          });
    }
  }

  private Duration delay(String point, Object question) {
    var late = scene.choices.at(point + " waits", 0.15, List.of(Command.WAIT_TOO_LONG));
    late.ifPresent(it -> scene.occurred(it.what(), point));
    boolean frozen =
        question instanceof HeldStep held && held.code().equals(RunbookError.FROZEN.id());
    return late.map(it -> Duration.ofMinutes(4L * it.degree()))
        .orElse(frozen ? Duration.ofMinutes(3) : USUAL_DELAY);
  }

  private int count(StepId step) {
    int count = answers.merge(step, 1, Integer::sum);
    Invariant.ENDS_OR_ASKS.require(count < 60, "the run asks the same again and again", step);
    return count;
  }

  private void decide(RunReference run, OpenApproval request) {
    StepId gate = new StepId(run.workflowId(), request.gate());
    var _ = count(new StepId(gate.run(), gate.path() + " gate"));
    Command command =
        scene
            .choices
            .at(gate + " gate", 0.15, List.of(Command.DENY, Command.APPROVE_WITHOUT_RIGHT))
            .map(Choices.Choice::what)
            .orElse(refused.contains(request) ? Command.DENY : Command.APPROVE);
    Person approver =
        member(
            APPROVERS.stream()
                .filter(
                    it -> !scene.worker.departed.contains(it) && !request.approved().contains(it))
                .findFirst()
                .orElseThrow());
    scene.occurred(command, gate);
    if (command == Command.APPROVE_WITHOUT_RIGHT) {
      boolean counted =
          decide(
                  run,
                  request,
                  scene.standing.isPresent() ? SimulatedStanding.SCHEDULE : REQUESTER,
                  Verdict.APPROVE,
                  request.digest())
              || decide(
                  run,
                  request,
                  new Person("outsider", List.of("@sales")),
                  Verdict.APPROVE,
                  request.digest())
              || decide(run, request, approver, Verdict.APPROVE, "sha256:outdated");
      Invariant.APPROVED.require(
          !counted, "an approval without the right to give it was counted", gate);
    } else if (decide(
            run,
            request,
            approver,
            command == Command.DENY ? Verdict.DENY : Verdict.APPROVE,
            request.digest())
        && command == Command.APPROVE) {
      scene.statements.approvals.add(
          new Statements.Approval(gate.run(), request, approver.name(), scene.now()));
    } else {
      refused.add(request);
    }
  }

  private boolean decide(
      RunReference run, OpenApproval request, Person person, Verdict verdict, String digest) {
    DecisionRecord decision =
        new DecisionRecord(
            run.workflowId(),
            run.firstRunId(),
            request.gate(),
            request.revision(),
            digest,
            person,
            verdict,
            "checked",
            scene.click(),
            scene.now());
    return scene.engine.update(run.workflowId(), new Event.Decided(Scene.sign(decision)));
  }

  private void fillIn(RunReference run, OpenForm form) {
    StepId step = new StepId(run.workflowId(), form.path());
    if (form.checklist().isEmpty()) {
      scene.statements.doByHand(
          step,
          "people.task",
          form.promptText().english().substring(form.promptText().english().length() - 1),
          "");
    }
    AnswerRecord answer =
        new AnswerRecord(
            run.workflowId(),
            run.firstRunId(),
            form.path(),
            form.revision(),
            new TreeMap<>(),
            form.checklist().isEmpty() ? List.of() : List.of(1),
            RESPONDER,
            scene.click(),
            scene.now());
    var _ = count(step);
    var _ = scene.engine.update(run.workflowId(), new Event.FormAnswered(Scene.sign(answer)));
  }

  private void resolve(RunReference run, HeldStep held) {
    StepId step = new StepId(run.workflowId(), held.path());
    HoldAnswers hold = new HoldAnswers(scene, step, held);
    var chosen = scene.choices.at(step + " hold", 0.5, hold.options());
    Command command = chosen.map(Choices.Choice::what).orElse(hold.usual(count(step)));
    WayOn way = HoldAnswers.way(command);
    CommandRecord order =
        new CommandRecord(
            run.workflowId(),
            run.firstRunId(),
            held.path(),
            held.revision(),
            way,
            command == Command.ABORT_AND_UNDO,
            RESPONDER,
            "checked",
            scene.click(),
            scene.now(),
            hold.prepare(command, chosen.map(Choices.Choice::degree).orElse(1)),
            way == WayOn.DONE ? "TICKET-1" : "");
    if (way == WayOn.DONE && scene.engine instanceof SimulatedTemporal temporal) {
      temporal.markedAsDone(step, held);
    }
    List<HeldStep> before = way == WayOn.RETRY_FAILED ? holds(run) : List.of();
    if (send(order)) {
      if (way == WayOn.RETRY_FAILED) {
        scene.statements.retriedAll(run.workflowId(), before, holds(run));
      }
      scene.occurred(command, order.fields().isEmpty() ? step : step + " " + order.fields());
      scene.statements.answered(step, held, command);
    }
  }

  private List<HeldStep> holds(RunReference run) {
    return scene.engine.questions(run.workflowId()).map(it -> it.open().held()).orElse(List.of());
  }

  boolean abort(String id, boolean undo) {
    return scene
        .engine
        .questions(id)
        .map(Engine.Questions::run)
        .filter(run ->
            send(
                new CommandRecord(
                    id,
                    run.firstRunId(),
                    "",
                    0,
                    WayOn.ABORT,
                    undo,
                    RESPONDER,
                    "enough",
                    scene.click(),
                    scene.now())))
        .isPresent();
  }

  /** Tries every item in turn, so the run must refuse those that have begun. */
  boolean skipWaitingItem(String id, int from) {
    Optional<Engine.Questions> asked = scene.engine.questions(id);
    if (asked.isEmpty() || !(scene.engine instanceof SimulatedTemporal temporal)) {
      return false;
    }
    List<StepView> steps =
        new ArrayList<>(Objects.requireNonNull(temporal.runs.get(id)).interpreter().view().steps());
    steps.removeIf(it -> !it.isItem(it.path()));
    Collections.rotate(steps, from);
    for (StepView item : steps) {
      if (send(
          new CommandRecord(
              id,
              asked.get().run().firstRunId(),
              item.path(),
              0,
              WayOn.SKIP_ITEM,
              false,
              RESPONDER,
              "not this one",
              scene.click(),
              scene.now()))) {
        scene.statements.skipped.add(id);
        scene.statements.leftOut.add(new StepId(id, item.path()));
        return true;
      }
    }
    return false;
  }

  boolean send(CommandRecord order) {
    // The simulated workflow verifies no signature, and workers get only these two kinds.
    boolean verified =
        scene.engine instanceof RealTemporal
            || !order.fields().isEmpty()
            || order.wayOn().isForApprovers();
    boolean accepted =
        scene.engine.update(
            order.workflowId(),
            new Event.Commanded(verified ? Scene.sign(order) : Signed.unsigned(order)));
    if (order.wayOn() == WayOn.ABORT && !order.undo()) {
      Invariant.ENDS_OR_ASKS.require(accepted, "the run refuses an abort", order.workflowId());
      scene.statements.left.add(order.workflowId());
    }
    return accepted;
  }

  boolean takeLock(String id) {
    for (Engine.Questions asked : scene.engine.questions(id).stream().toList()) {
      for (RunLock lock : asked.open().locks()) {
        TakeRecord take =
            new TakeRecord(
                lock.key(),
                id,
                asked.run().firstRunId(),
                RESPONDER,
                "urgent",
                scene.click(),
                scene.now());
        if (scene.engine.update(id, new Event.LockTaken(Scene.sign(take)))) {
          return true;
        }
      }
    }
    return false;
  }
}
