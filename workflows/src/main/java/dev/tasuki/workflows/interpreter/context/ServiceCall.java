package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import dev.tasuki.workflows.interpreter.state.Purpose;
import java.time.Duration;

/** The activities that the interpreter calls for itself, as opposed to a runbook's actions. */
public enum ServiceCall {
  GATE_POLICY(Purpose.GATE_POLICY, ActivityNames.GATE_POLICY, CallKind.POLICY, 10, 5),
  GATE_STANDING(Purpose.GATE_STANDING, ActivityNames.STANDING_CLAIM, CallKind.STANDING, 30, 5),
  PLACE(Purpose.PLACE, ActivityNames.TARGET, CallKind.PLACE, 10, 5),
  GATE_PLACE(Purpose.GATE_PLACE, ActivityNames.TARGET, CallKind.PLACE, 10, 5),
  LOCK(Purpose.LOCK, ActivityNames.LOCK, CallKind.LOCK, 10, 5),
  SWITCHES(Purpose.SWITCHES, ActivityNames.SWITCHES, CallKind.SWITCHES, 10, 5),
  PARENT_PAUSE(Purpose.PARENT_PAUSE, ActivityNames.SWITCHES, CallKind.SWITCHES, 10, 60),
  EVIDENCE(Purpose.EVIDENCE, ActivityNames.EVIDENCE, CallKind.EVIDENCE, 20, 5),
  PAGE(Purpose.PAGE, ActivityNames.PAGE, CallKind.PAGE, 20, 5),
  CANCELLER(Purpose.CANCELLER, ActivityNames.CANCELLER, CallKind.CANCELLER, 15, 2),
  PAUSE_CANCELLED(Purpose.PAUSE_CANCELLED, ActivityNames.PAUSE_CANCELLED, CallKind.STARTER, 30, 60),
  /** Retries for an hour, because the review never takes place if this request is lost. */
  REVIEW(Purpose.REVIEW, ActivityNames.REVIEW, CallKind.REVIEW, 20, 60);

  final Purpose purpose;
  final String activity;
  final CallKind kind;
  final Duration attempt;
  final Duration total;

  ServiceCall(
      Purpose purpose, String activity, CallKind kind, int attemptSeconds, int totalMinutes) {
    this.purpose = purpose;
    this.activity = activity;
    this.kind = kind;
    this.attempt = Duration.ofSeconds(attemptSeconds);
    this.total = Duration.ofMinutes(totalMinutes);
  }
}
