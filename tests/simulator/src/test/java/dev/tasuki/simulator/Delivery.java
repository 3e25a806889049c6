package dev.tasuki.simulator;

import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.values.error.RunbookError;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** One attempt of an activity on a worker, with the fault that hits it. */
final class Delivery {
  /** The steps whose outcomes the run knew to be unknown when it ordered this call. */
  final Set<String> doubts;

  final Object input;

  /** How long the worker has waited for Temporal during this attempt. */
  Duration delay = Duration.ZERO;

  boolean dead;
  private final Optional<Choices.Choice<Fault>> fault;

  Delivery(Object input, Optional<Choices.Choice<Fault>> fault, Set<String> doubts) {
    this.input = input;
    this.fault = fault;
    this.doubts = doubts;
  }

  /** Names the point of a story at which this activity is called. */
  static String point(String run, String activity, Object input) {
    return (input instanceof ActionCall call ? StepId.of(call).toString() : run) + " " + activity;
  }

  /** Chooses the fault of an attempt. */
  static Delivery of(Scene scene, String run, String activity, Object input, Set<String> doubts) {
    String point = point(run, activity, input);
    Optional<Choices.Choice<Fault>> fault;
    if (SimulatedActions.changes(activity)) {
      fault =
          scene.choices.at(
              point, 0.35, activity.equals(RunScript.NAME) ? Fault.OF_A_SCRIPT : Fault.OF_A_CHANGE);
      if (fault.isEmpty() && activity.startsWith("store.safe")) {
        fault = scene.choices.at(point + " midway", 0.5, List.of(Fault.PAUSED_MIDWAY));
      }
    } else if (activity.equals("store.get")) {
      fault = scene.choices.at(point, 0.2, Fault.OF_A_READ);
    } else if (ActionPhase.of(activity) == ActionPhase.VALUES) {
      fault = scene.choices.at(point, 0.5, List.of(Fault.REFUSED, Fault.WORKER_DIES_AT_ONCE));
    } else {
      fault = scene.choices.at(point, 0.025, Fault.OF_ANY_ATTEMPT);
    }
    if (fault.isEmpty() && SimulatedActions.hasLog(activity)) {
      fault = scene.choices.at(point + " answers", 0.15, List.of(Fault.RESULT_LARGE));
    }
    fault.ifPresent(it -> scene.occurred(it.what(), point));
    return new Delivery(input, fault, doubts);
  }

  ActionCall call() {
    return (ActionCall) input;
  }

  boolean has(Fault kind) {
    return fault.isPresent() && fault.get().what() == kind;
  }

  /** The output, with a log of up to one and a half times what a run may keep, if it has one. */
  Map<String, Object> withLog(Map<String, Object> output) {
    Map<String, Object> all = new TreeMap<>(output);
    if (has(Fault.RESULT_LARGE)) {
      int length = (int) (degree() * SimulatedExecution.LIMITS.state() / 8);
      all.put("log", call().step() + ".".repeat(length));
    }
    return all;
  }

  boolean isFaulty() {
    return fault.isPresent();
  }

  /**
   * A worker that is cut off from Temporal for long also goes on after its attempt was given up.
   */
  boolean stalls() {
    return has(Fault.WORKER_STALLS) || (has(Fault.FENCE_UNANSWERED) && degree() % 2 == 1);
  }

  int degree() {
    return fault.orElseThrow().degree();
  }

  void diesIf(Fault kind) {
    dead |= has(kind);
    requireAlive();
  }

  /** The code of a dead worker runs on, but it reaches nothing, and its result is dropped. */
  void requireAlive() {
    if (dead) {
      throw Targets.error(RunbookError.FENCED);
    }
  }
}
