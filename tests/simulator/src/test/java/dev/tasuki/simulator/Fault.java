package dev.tasuki.simulator;

import java.util.EnumSet;
import java.util.List;

/**
 * What can go wrong. The first kinds hit one attempt, and those from {@link #NO_WORKER} on happen
 * at any moment.
 */
enum Fault implements Deviation {
  WORKER_DIES_AT_ONCE,
  WORKER_DIES_BEFORE_THE_FENCE,
  WORKER_DIES_AFTER_THE_FENCE,
  WORKER_DIES_AFTER_THE_REQUEST,
  WORKER_DIES_BEFORE_IT_REPORTS,
  /** The worker goes on only after Temporal has given the attempt up. */
  WORKER_STALLS,
  FENCE_UNANSWERED,
  /** Temporal confirms the attempt, but the answer takes longer than a run settles. */
  FENCE_SLOW,
  JOURNAL_DOWN,
  /** A worker also gets a copy of the call that has another input. */
  CALL_FORGED,
  REQUEST_LOST,
  REQUEST_LATE,
  ANSWER_LOST,
  ANSWER_LATE,
  REFUSED,
  THROTTLED,
  CONFLICT,

  FAILS_HALFWAY,
  /** A script fails after its change, and before it has written its outputs. */
  FAILS_WITHOUT_OUTPUT,
  SCRIPT_SLOW,
  /** A safe change takes two requests, and its target is paused between them. */
  PAUSED_MIDWAY,
  NOT_READY,
  /** A shipped action answers with a log that may be more than the run can keep. */
  RESULT_LARGE,
  /** A probe script fails silently, as if the service that it asks were not up yet. */
  PROBE_FAILS,
  /** The installation has no journal. */
  NO_JOURNAL,
  /** Loop items share activities, so that a fault of one call hits the others too. */
  CALLS_SHARED,
  /** A schedule starts the runs, and each has a standing approval. */
  UNATTENDED,
  NO_WORKER,
  HOST_DOWN,
  /** The host never comes back. */
  HOST_DEAD,
  HOST_REBOOTS,
  /** The runner and the plug-in now point to another site. */
  SETTINGS_CHANGE,
  /** Somebody edits the file that scripts call on one host. */
  FILE_EDITED,
  APPROVER_LEAVES,
  /** Somebody else changes a fact that approvals rest on. */
  TARGET_DRIFTS,
  CONTINUES_AS_NEW,
  TERMINATED,
  RESET,
  HISTORY_LOST,
  /** History is lost, and the journal lags too. A member confirms the failover. */
  FAILOVER;

  static final List<Fault> OF_ANY_ATTEMPT =
      List.of(WORKER_DIES_AT_ONCE, WORKER_DIES_BEFORE_IT_REPORTS, WORKER_STALLS, ANSWER_LATE);
  static final List<Fault> OF_A_READ =
      List.of(WORKER_DIES_AT_ONCE, ANSWER_LATE, REQUEST_LOST, REFUSED, NOT_READY);
  static final List<Fault> OF_A_CHANGE =
      List.copyOf(EnumSet.range(WORKER_DIES_AT_ONCE, FAILS_HALFWAY));
  static final List<Fault> OF_A_SCRIPT =
      List.copyOf(EnumSet.range(WORKER_DIES_AT_ONCE, SCRIPT_SLOW));
  static final List<Fault> AT_ANY_MOMENT = List.copyOf(EnumSet.range(NO_WORKER, FAILOVER));
}
