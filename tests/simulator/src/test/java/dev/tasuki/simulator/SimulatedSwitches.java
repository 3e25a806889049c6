package dev.tasuki.simulator;

import com.google.common.collect.Comparators;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.CancelledRun;
import dev.tasuki.protocol.pause.SwitchWait;
import dev.tasuki.protocol.pause.SwitchWaits;
import dev.tasuki.runs.pause.Failover;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.signed.FreezeRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.worker.pause.FreezeCalendar;
import dev.tasuki.worker.pause.PauseMemory;
import dev.tasuki.worker.pause.SwitchWatch;
import dev.tasuki.workflows.failover.SideWatch;
import dev.tasuki.workflows.interpreter.protocol.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The real switchboard and the worker's real view of it. It survives a loss of history, as the
 * rebuilt one does.
 */
final class SimulatedSwitches {
  /** A change may still start this long after a pause or a freeze. */
  private static final Duration GRACE = Duration.ofSeconds(5);

  private static final String FREEZE = "freeze";

  final SwitchWatch watch;
  private final Scene scene;

  /** Since when each run or target is paused, or the freeze is on. */
  private final Map<String, Instant> since = new HashMap<>();

  private final SortedMap<String, Signed<SwitchRecord>> toRuns = new TreeMap<>();
  private final SortedSet<String> waiting = new TreeSet<>();
  private final Set<String> cancelled = new HashSet<>();
  private Switchboard board;
  private int liftedAt;
  private Instant failoverEnds = Instant.MIN;
  private Duration skipped = Duration.ZERO;

  SimulatedSwitches(Scene scene) {
    this.scene = scene;
    board = Switchboard.empty(scene.now());
    watch =
        new SwitchWatch(
            (_, _) -> board,
            scene.failover.side,
            new PauseMemory(Scene.VERIFIER),
            new FreezeCalendar(List.of(), Scene.VERIFIER, scene.clock),
            name -> Optional.of(Scene.target(name)),
            () -> scene.nanos() + skipped.toNanos());
  }

  boolean pause(SwitchScope scope, String name, Duration time) {
    return during(
        name,
        time,
        on -> {
          Signed<SwitchRecord> order =
              Scene.sign(
                  new SwitchRecord(
                      scope, name, on, Responders.RESPONDER, "wait", scene.click(), scene.now()));
          board = board.with(order);
          if (scope == SwitchScope.RUN) {
            toRuns.put(name, order);
            scene.engine.signal(name, new Event.Switched(order));
          }
        });
  }

  /** Does what a starter does for a run that was cancelled in Temporal. */
  CancelledRun turn(CancelledRun run) {
    String name = run.workflowId();
    if (run.paused() ? since.containsKey(name) : !cancelled.remove(name)) {
      return run;
    }
    Signed<SwitchRecord> order =
        Scene.sign(
            new SwitchRecord(
                SwitchScope.RUN,
                name,
                run.paused(),
                new Person(Pause.BY_CANCELLATION, List.of()),
                "cancelled",
                scene.click(),
                scene.now()));
    board = board.with(order);
    toRuns.put(name, order);
    scene.engine.signal(name, new Event.Switched(order));
    if (run.paused()) {
      cancelled.add(name);
      since.put(name, scene.now());
      resumeIfForgotten(name);
    } else {
      since.remove(name);
      liftedAt = board.revision();
      tellWaitingRuns();
    }
    return run;
  }

  /** A run that was terminated or set back no longer asks, so a member ends its pause by hand. */
  private void resumeIfForgotten(String run) {
    scene.clock.after(
        Duration.ofMinutes(1),
        () -> {
          boolean asks =
              scene.engine.questions(run).stream()
                  .flatMap(it -> it.open().held().stream())
                  .anyMatch(it -> it.path().equals(HeldStep.CANCELLATION));
          if (asks) {
            resumeIfForgotten(run);
          } else {
            var _ = turn(new CancelledRun(run, false));
          }
        });
  }

  /**
   * Pauses a target in the middle of an attempt, which takes long enough for the worker to notice.
   */
  void pauseMidway(String target, Duration time) {
    var _ = pause(SwitchScope.TARGET, target, time);
    skipped = skipped.plus(GRACE).plusSeconds(1);
  }

  boolean freeze(Duration time) {
    return during(
        FREEZE,
        time,
        on -> {
          FreezeRecord order =
              new FreezeRecord(
                  FREEZE,
                  on,
                  List.of(),
                  List.of(),
                  Optional.empty(),
                  List.of("@sre"),
                  Responders.RESPONDER,
                  "sale",
                  scene.click(),
                  scene.now());
          board = board.withFreeze(Scene.sign(order), scene.now());
        });
  }

  /** The member may confirm before or after the old side is known to have stopped. */
  void failOver(long version, Duration untilConfirmed) {
    Instant at = scene.now();
    Failover failover = new Failover(version, "side", at, Failover.Fencing.WAITING);
    board = board.failedOver(failover, at);
    Duration longer = Comparators.max(untilConfirmed, SideWatch.FENCING);
    scene.disturbFor(longer);
    scene.clock.after(
        SideWatch.FENCING,
        () ->
            afterFailover(
                board.failedOver(
                    new Failover(version, "side", at, Failover.Fencing.DONE), scene.now())));
    scene.clock.after(
        untilConfirmed,
        () -> {
          if (board.failover().orElseThrow().version() == version) {
            scene.say("the failover is confirmed");
            afterFailover(
                board.with(
                    Scene.sign(
                        new SwitchRecord(
                            SwitchScope.EVERYTHING,
                            failover.name(),
                            false,
                            Responders.RESPONDER,
                            "checked",
                            scene.click(),
                            scene.now()))));
          }
        });
    failoverEnds = at.plus(longer);
  }

  private void afterFailover(Switchboard next) {
    board = next;
    liftedAt = board.revision();
    ((SimulatedTemporal) scene.engine)
        .runs
        .keySet()
        .forEach(run -> scene.engine.signal(run, new Event.SwitchLifted()));
  }

  private boolean during(String name, Duration time, Consumer<Boolean> turn) {
    if (since.putIfAbsent(name, scene.now()) != null) {
      return false;
    }
    turn.accept(true);
    scene.disturbFor(time);
    scene.clock.after(
        time,
        () -> {
          scene.say("%s is resumed or lifted", name);
          since.remove(name);
          turn.accept(false);
          liftedAt = board.revision();
          tellWaitingRuns();
        });
    return true;
  }

  SwitchWaits await(SwitchWait wait) {
    waiting.add(wait.run().workflowId());
    if (liftedAt > wait.revision()) {
      scene.engine.signal(wait.run().workflowId(), new Event.SwitchLifted());
    }
    return watch.confirm(wait);
  }

  private void tellWaitingRuns() {
    waiting.forEach(run -> scene.engine.signal(run, new Event.SwitchLifted()));
  }

  /** Repeats the signals that Temporal may have lost. */
  void rebuild() {
    toRuns.forEach((run, order) -> scene.engine.signal(run, new Event.Switched(order)));
    tellWaitingRuns();
  }

  boolean isPaused(ActionCall call) {
    String run = call.run().workflowId();
    return scene.now().isBefore(failoverEnds)
        || isOn(call.target().name())
        || isOn(run)
        || isOn(run.split(":", 2)[0]);
  }

  boolean isFrozen() {
    return isOn(FREEZE);
  }

  private boolean isOn(String name) {
    return since.getOrDefault(name, Instant.MAX).isBefore(scene.now().minus(GRACE));
  }
}
