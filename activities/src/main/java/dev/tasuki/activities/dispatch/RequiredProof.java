package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.handler.DetachedHandler;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.runs.start.OneOff;

/** How much a call has to prove before its handler sees it. */
enum RequiredProof {
  /** The call comes from a run with a signed start. */
  RUN,
  /** The call also matches a step of that run's runbook. */
  STEP,
  /**
   * The call is a read that runs a team's code, or is in a one-off run. Its approval is verified
   * too.
   */
  APPROVED_READ,
  /** The call also has the right to execute on its target, and any approval that it needs. */
  CHANGE;

  /** A script's probe runs under the same identity as the script, so it is checked like it. */
  static RequiredProof of(
      ActionPhase phase, ActionHandler<?, ?> handler, ActionCall call, boolean changes) {
    boolean detached = handler instanceof DetachedHandler;
    RequiredProof ofScript = call.approval().isPresent() ? APPROVED_READ : STEP;
    boolean oneOffRead = !changes && OneOff.is(call.run().runbook());
    RequiredProof toRead = oneOffRead ? APPROVED_READ : detached ? ofScript : RUN;
    RequiredProof toAct = changes ? CHANGE : toRead;
    return switch (phase) {
      case LOOK, VALUES, IDENTIFY, RESET_CHECK -> RUN;
      case CLEAN_UP, FOLLOW, RELEASE -> STEP;
      case PROBE -> detached || oneOffRead ? toAct : RUN;
      case ACT, RESERVE -> toAct;
    };
  }
}
