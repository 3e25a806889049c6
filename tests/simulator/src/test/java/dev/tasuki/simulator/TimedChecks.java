package dev.tasuki.simulator;

import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.parts.ApprovedTime;
import dev.tasuki.runs.view.parts.TimedChange;
import dev.tasuki.workflows.interpreter.Interpreter;
import dev.tasuki.workflows.interpreter.state.Purpose;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Extends and ends timed changes, and compares their time with what approvers were shown. */
final class TimedChecks {
  private final Scene scene;
  private final Set<List<Object>> noticed = new HashSet<>();

  /** By run, the sum of the extensions that it has accepted. */
  private final Map<String, Duration> extended = new HashMap<>();

  private final Set<String> endedEarly = new HashSet<>();

  TimedChecks(Scene scene) {
    this.scene = scene;
  }

  void notice(Engine.Questions asked) {
    Optional<TimedChange> shown = asked.open().timed();
    String run = asked.run().workflowId();
    if (shown.isEmpty() || !noticed.add(List.of(run, shown.get()))) {
      return;
    }
    TimedChange timed = shown.get();
    approved(run)
        .ifPresent(time ->
            Invariant.TIME_IS_KEPT.require(
                !timed.until().isAfter(timed.latest())
                    && !timed.latest().isAfter(scene.now().plus(time.longest())),
                "a timed change may stay beyond its approved bound",
                timed));
    scene
        .interruption(run, run + " " + timed.path() + " is in effect", 0.4)
        .ifPresent(it -> scene.clock.after(timed.length().dividedBy(2), it));
    scene
        .choices
        .at(run + " " + timed.path() + " timed", 0.7, List.of(Command.EXTEND, Command.END_NOW))
        .ifPresent(it ->
            scene.clock.after(
                timed.length().multipliedBy(it.degree()).dividedBy(12),
                () -> send(asked, timed, it.what(), it.degree())));
  }

  /** The higher degrees ask for more than the bound leaves, which the run has to refuse. */
  private void send(Engine.Questions asked, TimedChange timed, Command command, int degree) {
    String run = asked.run().workflowId();
    Duration by = Duration.ofSeconds(Math.max(1, timed.length().toSeconds() * degree / 8));
    boolean extend = command == Command.EXTEND;
    CommandRecord order =
        new CommandRecord(
            run,
            asked.run().firstRunId(),
            timed.path(),
            timed.revision(),
            extend ? WayOn.EXTEND : WayOn.END_NOW,
            false,
            Responders.RESPONDER,
            "checked",
            scene.click(),
            scene.now(),
            new TreeMap<>(extend ? Map.of(TimedChange.BY, by.toString()) : Map.of()),
            "");
    if (!scene.responders.send(order)) {
      return;
    }
    scene.occurred(command, run + " " + order.fields());
    if (extend) {
      extended.merge(run, by, Duration::plus);
    } else {
      endedEarly.add(run);
    }
  }

  /**
   * A run that was set back may have lost an extension, or have seen its change earlier. Under a
   * standing approval, the change may precede every request.
   */
  void sent(Effect.Request request, Interpreter interpreter) {
    String run = request.step().run();
    if (request.step().undoes().filter(this::isTimed).isEmpty()
        || endedEarly.contains(run)
        || interpreter.memory().endsWithRollback()
        || scene.standing.isPresent()
        || scene.wasSetBack()) {
      return;
    }
    // The clock starts with the first attempt that may have had an effect, in whole seconds.
    Instant first =
        scene.statements.approvals.stream()
            .filter(it -> it.run().equals(run) && it.request().time().isPresent())
            .map(Statements.Approval::at)
            .findFirst()
            .orElse(Instant.EPOCH)
            .minusSeconds(1);
    approved(run)
        .ifPresent(time ->
            Invariant.TIME_IS_KEPT.require(
                !scene
                    .now()
                    .isBefore(
                        first.plus(time.length()).plus(extended.getOrDefault(run, Duration.ZERO))),
                "a timed change was undone before its time",
                request));
  }

  /** Call it after each task of the clock. A run keeps its locks until it has read its values. */
  void checkLocks(SimulatedExecution run) {
    Interpreter interpreter = run.interpreter();
    if (interpreter.memory().timed().filter(it -> it.onlyWaits()).isPresent()
        && !interpreter.busy()
        && !interpreter.memory().pending.has(Purpose.VALUES_AGAIN)) {
      Invariant.TIME_IS_KEPT.require(
          interpreter.openItems().locks().isEmpty(),
          "a run keeps a lock while it waits for its time",
          run.input.start().body().workflowId());
    }
  }

  private boolean isTimed(StepId change) {
    return scene.plan.written(change).outwards().stream().anyMatch(PlacedStep::isTimed);
  }

  private Optional<ApprovedTime> approved(String run) {
    return scene.statements.approvals.stream()
        .filter(it -> it.run().equals(run))
        .flatMap(it -> it.request().time().stream())
        .findFirst();
  }
}
