package dev.tasuki.workflows.interpreter.protocol;

import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.CancelledRun;
import dev.tasuki.protocol.activity.Canceller;
import dev.tasuki.protocol.activity.EvidenceReference;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.ReviewAsked;
import dev.tasuki.protocol.lock.LockAnswer;
import dev.tasuki.protocol.notice.Paged;
import dev.tasuki.protocol.pause.SwitchWaits;
import dev.tasuki.protocol.standing.StandingClaim;
import dev.tasuki.runs.start.Target;

/** The kind of a call, which determines its result type and whether Temporal may retry it. */
public enum CallKind {
  READ(ActionAnswer.class),
  CHANGE(ActionAnswer.class),
  LOOK(Look.class),
  PROBE(ProbeAnswer.class),
  RESERVE(Execution.Reserved.class),
  /** Starts a read that keeps running without a worker. A change uses {@link #CHANGE}. */
  START_READ(ActionAnswer.class),
  FOLLOW(ExecutionReport.class),
  RELEASE(Boolean.class),
  POLICY(GatePolicy.class),
  /** Asks whether a standing approval covers a gate. */
  STANDING(StandingClaim.Verdict.class),
  PLACE(Target.class),
  LOCK(LockAnswer.class),
  EVIDENCE(EvidenceReference.class),
  PAGE(Paged.class),
  REVIEW(ReviewAsked.class),
  CANCELLER(Canceller.class),
  /** A call that only a starter can answer, because it signs. */
  STARTER(CancelledRun.class),
  SWITCHES(SwitchWaits.class);

  private final Class<?> answer;

  CallKind(Class<?> answer) {
    this.answer = answer;
  }

  public Class<?> answer() {
    return answer;
  }
}
