package dev.tasuki.workflows.interpreter.state;

import java.util.Arrays;

/**
 * Lists each change of the interpreter's rules, with the version that introduced it. A run stores
 * only the version that it started with, and keeps it; code asks {@link RunMemory#follows}.
 */
public enum RuleChange {
  PREMISE_IS_READ(2),
  RESOLVED_ALERT_IS_HEARD(2),
  /** A change that the target refused is neither undone nor listed as left behind. */
  REFUSED_CHANGE_HAS_NOT_BEGUN(2),
  /** Before, a user who had answered any form could not send a decision as a signal. */
  LATE_DECISIONS_HAVE_THE_SAME_EXCLUSIONS(2),
  /** Before, a failed preview held the gate instead of the step. */
  FAILED_PREVIEW_BELONGS_TO_ITS_STEP(2),
  INPUTS_CHANGE_AT_A_HELD_GATE(2),
  /** A retry with changed inputs says which later steps keep the old value. */
  RETRY_NAMES_UNCHANGED_STEPS(2),
  /** A read that the run can go on without gets the time of one attempt. */
  OPTIONAL_READS_GIVE_UP_EARLY(3),
  /** A runbook that is chosen at run time and not pinned is proposed instead of holding the run. */
  UNCHECKED_RUNBOOK_IS_PROPOSED(3),
  /** A history of 20 MiB is full, however few its events. */
  LARGE_HISTORY_IS_FULL(3),
  /** A lost attempt whose retry fails is held, even in an undo and despite {@code on-failure}. */
  LOST_ATTEMPT_IS_ALWAYS_ASKED_ABOUT(4),
  /** An optional counts as its value, and an absent one in a message does not fail the step. */
  OPTIONALS_COUNT_AS_VALUES(4),
  /** A lock that several steps name is kept until the last of them that has begun is over. */
  SHARED_LOCK_IS_KEPT(5),
  QUICK_READS_SHARE_AN_ACTIVITY(6),
  /** A new approval request, form or hold, and the end, skip the pause between announcements. */
  REQUESTS_ARE_ANNOUNCED_AT_ONCE(6),
  /** A step still counts as a change if its retry finds nothing left to do. */
  RETRY_KEEPS_THE_CHANGE(7),
  /** A last note says that others were left out. */
  SAYS_NOTES_ARE_CUT(7),
  /** An automatic diagnosis ends where another run would be held. */
  AUTOMATIC_DIAGNOSES_END(7),
  /** An {@code until} shows what it read at each try, and each change of that is announced. */
  WAITS_SAY_WHAT_THEY_SEE(7),
  /** The id of a child run is shortened to what Temporal can store. */
  CHILD_IDS_FIT(7),
  /** Before, an approved change was previewed again, although its handler compares the facts. */
  APPROVED_CHANGE_IS_PREVIEWED_ONCE(7),
  /** A held run reads its premise from time to time, and says when it no longer holds. */
  HELD_RUN_WATCHES_ITS_PREMISE(8),
  /** The steps of the runbook's own {@code finally} are in the view, also without settings. */
  OWN_FINALLY_IS_SHOWN(8),
  /** A connection test gets a gate, and an optional one never holds up an approval request. */
  CONNECTION_TEST_IS_APPROVED(9),
  /** Before, a step went on if a parallel one had voided the approval during its preview. */
  PREVIEWED_STEP_WAITS_FOR_A_REOPENED_GATE(9),
  /** Before, a retry could replace an input that was approved as an expression without asking. */
  REPLACED_EXPRESSION_IS_APPROVED_AGAIN(9),
  /** Before, a shipped action could lose its unknown outcome while its repeat was waiting. */
  DELAYED_REPEAT_STAYS_IN_DOUBT(9),
  /** Before, an optional notification whose outcome was unknown held the run like any change. */
  UNKNOWN_NOTIFICATION_HOLDS_NOTHING(9),
  /** The diagnosis of an alert repeats a read that has timed out, and gives it more time. */
  SLOW_READS_ARE_REPEATED_WHILE_THE_ALERT_FIRES(9),
  /** A waiting run with a lock or a temporary measure keeps its run-list entry in its memo. */
  MEMO_HAS_THE_LINE_FOR_LISTS(9),
  /** Before, a manual task was silently assigned again after a reset or a restore. */
  TASK_IS_HELD_AFTER_A_RESET(9),
  /** No change or loop takes a value that Tasuki has masked, shortened or re-encoded. */
  ALTERED_VALUES_ARE_REFUSED(10),
  /** The run cleans up what an attempt has left open, and reports first what it could not. */
  NOTHING_IS_LEFT_OPEN(10),
  /** Before, the retry of a failed group or loop in a cleanup repeated what had succeeded in it. */
  ROLLBACK_RESUMES_WHERE_IT_FAILED(10),
  /** The steps under {@code undo} get the inputs and the result of each try, or the run asks. */
  UNDO_FITS_ITS_CHANGE(10),
  /** Before, a loop over its {@code max} was left out of the approval request, and failed later. */
  GATE_REFUSES_A_LIST_THAT_IS_TOO_LONG(10),
  /** Before, a script waited for an unreachable place until its whole timeout was over. */
  UNREACHABLE_PLACE_FAILS_EARLY(10),
  /** Before, other branches, other loop items and {@code finally} went on making changes. */
  NO_CHANGE_BESIDE_AN_UNKNOWN_OUTCOME(10),
  /** Before, a change in an undo or {@code finally} ignored the timeout of its group. */
  CLEANUP_STOPS_AT_ITS_TIMEOUT(10),

  /** Before, a rollback lost a failed or retried child's changes, or silently waited for it. */
  ROLLBACK_ASKS_ABOUT_EVERY_CHILD(10),
  /** Before, a step waited for ever at a gate that a reset or another step had closed. */
  CLOSED_GATE_ASKS_AGAIN(10),
  /** Before, a cancellation after {@code --leave} began a rollback despite the dropped holds. */
  LEAVING_IS_FINAL(10),
  /** Before, {@code on-denied: continue} left a group while its other branches were at work. */
  DENIAL_LEAVES_NO_BRANCH_BEHIND(10),
  /** Before, a cleanup was retried after its lock was taken over, and waited for locks silently. */
  CLEANUP_KEEPS_TO_ITS_LOCKS(10),
  /** Before, a child stayed paused for ever if a reset had made its parent forget it. */
  PAUSED_CHILD_WATCHES_THE_SWITCHES(10),

  /** Before, the runbook's probe was believed although a responder had replaced an input. */
  PROBE_FITS_ITS_CHANGE(10),

  /** Before, a result hid skipped steps and remaining changes. */
  RESULT_COMES_FROM_THE_CHANGES(10),

  /** Before, a read or a preview did not say why Temporal was repeating it. */
  FAILING_CALLS_SAY_WHY(10),
  /** Before, a cleanup that a probe found after a reset counted for changes made since then. */
  PROBED_CLEANUP_COVERS_NO_LATER_CHANGE(10),
  /**
   * Before, a new approval request covered a change that had ended and was in its {@code finally}.
   */
  ENDED_CHANGE_IS_NOT_APPROVED_AGAIN(10),
  /**
   * Before, another branch of a held loop item could go on without a turn, beyond {@code at-most}.
   */
  PARKED_ITEM_WAITS_FOR_ITS_TURN(10),
  /** Before, the retry of a late group merged a failed try inside it with the next one. */
  GROUP_RETRY_BEGINS_A_NEW_TRY(10),
  /** Before, the retry of a held gate moved steps back to it that had long passed it. */
  RETRY_WAKES_ONLY_STEPS_AT_THE_GATE(10),
  /** Before, a run gave up a lock that it held if the call that had requested it failed later. */
  GRANTED_LOCK_SURVIVES_ITS_REQUEST(10),
  /** Before, a script that was confirmed by hand and then retried kept its files at its place. */
  RESTART_RELEASES_THE_LAST_EXECUTION(10),
  /** Announcements and the Web UI get a folded view, and a large state is carried packed. */
  LONG_LOOPS_ARE_FOLDED(10),
  /** The calls of many loop items share activities, and leave long scripts out. */
  ITEMS_SHARE_CALLS(10),
  /** Before, approvers of an irreversible change without a target had to type "none". */
  RUNBOOK_IS_TYPED_WITHOUT_A_TARGET(10),
  /** A responder can skip a whole item, and retry all failed items. */
  ITEMS_TAKE_COMMANDS(10),
  /** The approval of a long loop lasts while the run keeps working, and at most 23 hours. */
  ROLLOUT_KEEPS_ITS_APPROVAL(10),
  /** Before, a request with too many steps or values was prepared for ever. */
  GATE_REFUSES_TOO_MUCH(10),
  /**
   * Before, a step whose request could not be prepared stayed held until the cleanups had ended.
   */
  ENDING_DROPS_IDLE_HOLDS(10),
  /** Before, a {@code finally} that had ended and could not be stopped took a retry, and hung. */
  ENDED_FINALLY_IS_ONLY_CONFIRMED(10),
  /** Before, {@code int} of a text with a final newline held the run. */
  CONVERSIONS_TRIM_TEXT(10),
  /** The gate of an unattended run first asks for a standing approval. */
  STANDING_APPROVALS(10),
  /**
   * Before, a request was not escalated, and did not expire, until the run had continued as new.
   */
  REQUESTS_EXPIRE_WHILE_DRAINING(10),
  /** A run that is woken repeats its requests for locks, which a failover may have lost. */
  WAKING_REPEATS_LOCK_REQUESTS(10),
  /**
   * Before, a step that asked for a lock again after a reset could release it under other steps.
   */
  LOST_LOCK_STAYS_WITH_ITS_STEPS(10),
  /**
   * Decides nothing in the run: a worker without a journal or a history key refuses its changes.
   */
  CHANGES_NEED_PROTECTIONS(11),
  /** Before, a change could be marked as done with inputs for which no undo had been approved. */
  DONE_NEEDS_APPROVED_INPUTS(10),
  /** Before, a freeze or a long pause took a run out of its standing approval. */
  WAITING_KEEPS_THE_STANDING_APPROVAL(11),
  /** A request also binds the places and files of cleanups, and of steps without a preview. */
  EVERY_STEP_IS_BOUND(11),
  /** Before, a {@code finally} silently kept an input that a responder had replaced in a change. */
  FINALLY_FITS_ITS_CHANGES(11),
  /** Before, a step was repeated if its own probe, such as {@code http.probe}, got no answer. */
  FAILED_PROBE_ASKS(11),
  /** Before, the items of a list were trimmed, blank ones were kept, and a number was rounded. */
  PARAMETERS_ARRIVE_AS_GIVEN(11),
  /** Before, a change that reported its failure only in a field of its output was done. */
  REPORTED_FAILURE_FAILS_ITS_STEP(11),
  /** A loop that changes things takes no equal items, unless it declares that they repeat. */
  EQUAL_ITEMS_ARE_REFUSED(11),
  /** An empty loop asks nobody, and a result names empty loops and the items that were left out. */
  LOOPS_SAY_WHAT_THEY_COVER(11),
  /** Before, a run kept every result and ended with any outputs, whatever they weighed. */
  SIZE_IS_LIMITED(11),
  /** Before, the text of a gate was put into one line. */
  GATE_TEXT_KEEPS_ITS_LINES(11),
  /** Before, nulls were dropped, and large numbers were rounded or wrapped. */
  VALUES_STAY_EXACT(11),
  /** Before, a gate with a target that could not be evaluated went on with its other lookups. */
  HELD_GATE_DROPS_ITS_LOOKUPS(11);

  /** The change id under which a history records the rules of its run. */
  public static final String MARKER = "tasuki-semantics";

  /** The rules of the first release, which have none of these changes. */
  public static final int FIRST = 1;

  /** The rules of a run that begins on this build. */
  public static final int LATEST =
      Arrays.stream(values()).mapToInt(RuleChange::since).max().orElseThrow();

  private final int since;

  RuleChange(int since) {
    this.since = since;
  }

  /** The rules version that a run started with. */
  public static int rulesOf(RunMemory memory) {
    return memory.semantics;
  }

  /** Whether a run with these rules follows it. */
  public boolean isIn(int rules) {
    return rules >= since;
  }

  int since() {
    return since;
  }
}
