package dev.tasuki.simulator;

import java.util.EnumSet;
import java.util.List;

/**
 * What people do. The first kinds answer a question, and those of {@link #AT_ANY_MOMENT} interrupt
 * a run.
 */
enum Command implements Deviation {
  APPROVE,
  /** The requester, an outsider, and a click on an outdated request. None of them may count. */
  APPROVE_WITHOUT_RIGHT,
  DENY,
  WAIT_TOO_LONG,
  RETRY,
  RETRY_WITH_OTHER_INPUT,
  SKIP,
  CONFIRM,
  UNDO,
  CLOSE,
  PASS_FREEZE,
  ACCEPT,
  SKIP_ITEM,
  RETRY_FAILED,
  EXTEND,
  END_NOW,
  ABORT_AND_UNDO,
  ABORT_AND_LEAVE,
  CANCEL_IN_TEMPORAL,
  PAUSE_RUN,
  PAUSE_TARGET,
  FREEZE,
  SKIP_WAITING_ITEM,
  GRANT_STANDING,
  RENEW_STANDING,
  REVOKE_STANDING,
  TAKE_LOCK,
  /** It comes when every run of the story has ended. */
  RERUN_FAILED;

  static final List<Command> AT_ANY_MOMENT = List.copyOf(EnumSet.range(ABORT_AND_UNDO, TAKE_LOCK));
}
