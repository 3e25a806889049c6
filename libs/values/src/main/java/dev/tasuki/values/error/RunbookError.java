package dev.tasuki.values.error;

import static dev.tasuki.values.error.ErrorCategory.AUTHOR;
import static dev.tasuki.values.error.ErrorCategory.CONFLICT;
import static dev.tasuki.values.error.ErrorCategory.DENIED;
import static dev.tasuki.values.error.ErrorCategory.INTERNAL;
import static dev.tasuki.values.error.ErrorCategory.INVALID;
import static dev.tasuki.values.error.ErrorCategory.NOT_FOUND;
import static dev.tasuki.values.error.ErrorCategory.REFUSED;
import static dev.tasuki.values.error.ErrorCategory.THROTTLED;
import static dev.tasuki.values.error.ErrorCategory.TRANSIENT;
import static dev.tasuki.values.error.ErrorCategory.UNKNOWN_OUTCOME;
import static dev.tasuki.values.error.ErrorCategory.UNREACHABLE;
import static dev.tasuki.values.error.ErrorCategory.USAGE;

import java.util.Arrays;
import java.util.Optional;

/**
 * Every error of Tasuki, with its code and category. {@code docs/reference/errors.md} is generated
 * from here; a code, once released, keeps its meaning.
 */
public enum RunbookError {
  // Files: how a runbook is written.
  YAML_SYNTAX("TSK101", AUTHOR, "The file is not valid YAML."),
  YAML_FEATURE(
      "TSK102", AUTHOR, "Anchors, aliases, tags and merge keys are not part of the language."),
  KEY_REPEATED("TSK103", AUTHOR, "A key appears twice in one mapping."),
  KEY_UNKNOWN("TSK104", AUTHOR, "The key is not allowed in this place."),
  KEY_MISSING("TSK105", AUTHOR, "A required key is missing."),
  VALUE_WRONG_KIND("TSK106", AUTHOR, "A value has the wrong type for its key."),
  VALUE_OUT_OF_BOUNDS("TSK107", AUTHOR, "A value is outside its bounds, pattern or choices."),
  NAME_INVALID("TSK108", AUTHOR, "An id or name has the wrong format, or is reserved."),
  NAME_REPEATED("TSK109", AUTHOR, "An id or name is used twice."),
  STEP_KIND(
      "TSK110", AUTHOR, "A step has none, or more than one, of the keys that say what it does."),
  FILE_UNREADABLE("TSK111", AUTHOR, "A file cannot be read, is too large, or is not UTF-8 text."),
  FILE_UNKNOWN("TSK112", AUTHOR, "No file defines a runbook, block or guard of this id."),
  FILE_INCLUDES_ITSELF("TSK113", AUTHOR, "A block includes itself, directly or indirectly."),
  FILE_NOT_SOUND("TSK114", AUTHOR, "A file that this one uses has errors of its own."),
  TEXT_MISSING(
      "TSK115", AUTHOR, "A translation file lacks a text of the runbook, or has an extra one."),
  ORIGINAL_CHANGED(
      "TSK116",
      AUTHOR,
      "The shipped runbook or the English text that a file was made from has changed."),
  // Meaning: what the checker proves.
  EXPRESSION_INVALID("TSK201", AUTHOR, "An expression does not compile or has the wrong type."),
  TEMPLATE_INVALID("TSK202", AUTHOR, "A template is not closed, or is not allowed in this place."),
  REFERENCE_UNKNOWN(
      "TSK203", AUTHOR, "An expression names a parameter, step or field that does not exist here."),
  ACTION_UNKNOWN("TSK204", AUTHOR, "The catalogue has no action of this name."),
  INPUT_INVALID(
      "TSK205", AUTHOR, "An input of an action is missing, unknown, or of the wrong type."),
  GATE_MISSING("TSK206", AUTHOR, "A disruptive step has no approval gate around it."),
  VERIFY_MISSING(
      "TSK207",
      AUTHOR,
      "Neither a read with until nor a checked command follows a disruptive step."),
  UNDO_MISSING("TSK208", AUTHOR, "A change says neither how it is undone nor why it cannot be."),
  KEY_MISPLACED("TSK209", AUTHOR, "A key that this kind of step does not take."),
  TRIGGER_INCOMPLETE(
      "TSK210", AUTHOR, "A trigger does not fill the target or a required parameter."),
  PHASE_BROKEN("TSK211", AUTHOR, "A step changes something in a phase that promises not to."),
  LOOKS_LIKE_EXPRESSION(
      "TSK212", AUTHOR, "Text that looks like an expression stands where text is meant."),
  UNUSED("TSK213", AUTHOR, "Something is declared and never used."),
  LOCK_MISSING("TSK214", AUTHOR, "A disruptive step is outside the locks that its runbook names."),
  EVIDENCE_MISSING("TSK215", AUTHOR, "An irreversible step can run before any evidence is stored."),
  SECRET_EXPOSED("TSK216", AUTHOR, "A secret is used where a message or a file could expose it."),
  RISK_LOWERED("TSK217", AUTHOR, "A step declares a lower risk than the catalogue does."),
  STEP_UNREACHABLE("TSK218", AUTHOR, "A step can never run."),
  GATE_UNPASSABLE("TSK219", AUTHOR, "A gate that nobody can pass under the configured policy."),
  CONFIGURATION_INVALID("TSK220", AUTHOR, "tasuki.yml is wrong in this place."),
  SECRET_UNRESOLVED("TSK221", AUTHOR, "A secret reference cannot be resolved."),
  KEY_UNUSABLE("TSK232", AUTHOR, "A key for signing or verifying is missing or invalid."),
  BRANCHES_COLLIDE("TSK222", AUTHOR, "Two changes of the same thing may happen at the same time."),
  GUARD_CHANGES("TSK223", AUTHOR, "A guard does more than read and assert."),
  GATE_TOO_EARLY("TSK224", AUTHOR, "What a gate asks about is not known yet when the gate opens."),
  CHILD_INVALID(
      "TSK225", AUTHOR, "A child runbook is not given the parameters or target that it needs."),
  PREMISE_MISSING(
      "TSK226",
      AUTHOR,
      "An alert starts changes, and nothing says what must still be true for them."),
  TEST_NAME_UNKNOWN("TSK230", AUTHOR, "A test names something that its runbook does not have."),
  TEST_ANSWER_UNFIT("TSK231", AUTHOR, "A test gives an action an output that it cannot return."),
  IDENTITY_TOO_STRONG(
      "TSK233",
      AUTHOR,
      "An identity for a cluster can escalate its permissions or impersonate others."),
  OWN_ACTION_INVALID("TSK234", AUTHOR, "A plug-in or a declared workflow cannot be used."),
  FILE_UNPINNED("TSK239", AUTHOR, "A script calls a file that no approval can bind."),
  // Requests and decisions.
  USAGE_WRONG("TSK301", USAGE, "A command or request is malformed."),
  RUNBOOK_UNKNOWN("TSK302", USAGE, "No runbook of this name is loaded."),
  PARAMETER_INVALID("TSK303", USAGE, "A parameter is missing, unknown, or of the wrong type."),
  RUN_UNKNOWN("TSK304", USAGE, "No run of this id, or the id is ambiguous."),
  RUNBOOK_CHANGED("TSK305", REFUSED, "The runbook has changed since it was shown."),
  RUNBOOKS_REFUSED(
      "TSK306", REFUSED, "The runbooks cannot be loaded again; the last good ones stay in force."),
  DRAFT_UNREVIEWED(
      "TSK309", REFUSED, "A draft cannot be executed until its author has reviewed it."),
  UNAUTHENTICATED(
      "TSK310", REFUSED, "The caller is not known, or the signature or token is wrong or too old."),
  NOT_ALLOWED("TSK311", REFUSED, "The caller may not do this."),
  NOT_APPROVER("TSK312", REFUSED, "The user is in none of the groups that may approve."),
  REQUESTER_EXCLUDED("TSK313", REFUSED, "The requester of a change cannot approve it."),
  QUESTION_CLOSED(
      "TSK314", REFUSED, "The approval request or form is already answered, expired, or not open."),
  QUESTION_CHANGED(
      "TSK315", REFUSED, "The decision is for an earlier approval request than the open one."),
  ALREADY_DECIDED("TSK316", REFUSED, "This approver has already answered this approval request."),
  NOT_HELD("TSK317", REFUSED, "The step is not held, or does not offer this option."),
  REASON_MISSING("TSK318", REFUSED, "This command needs a reason."),
  TARGET_NOT_ALLOWED(
      "TSK319", REFUSED, "The integration may not name this target, or start in this mode."),
  BODY_TOO_LARGE("TSK320", REFUSED, "The request is too large."),
  SIGNATURE_REFUSED(
      "TSK321", DENIED, "A start, decision or command has no valid signature of a known key."),
  RUN_UNPROVEN(
      "TSK322",
      DENIED,
      "A call does not come from the run that the starter started; nothing done."),
  APPROVAL_UNPROVEN(
      "TSK323", DENIED, "The signed decisions do not allow this change; nothing was changed."),
  VALUE_UNPROVEN(
      "TSK339",
      DENIED,
      "No history key proves a signal, call or answer in Temporal; it does not count."),
  BUNDLE_REFUSED(
      "TSK324",
      DENIED,
      "A bundle of runbooks is damaged, of another format, or not signed by a known reviewer."),
  CONFIRMATION_MISSING(
      "TSK330", REFUSED, "To approve an irreversible change, type the name of the target."),
  BREAK_GLASS_REFUSED("TSK331", REFUSED, "This user cannot use break-glass at this gate."),
  LOCK_KEPT("TSK335", REFUSED, "The lock cannot be taken over from the run that has it."),
  BREAKER_OPEN(
      "TSK336", REFUSED, "Alerts started this runbook there too often; they only propose it now."),
  LOOP_BROKEN(
      "TSK337",
      REFUSED,
      "A runbook seems to trigger itself by what it changes; alerts only propose it now."),
  PROOF_MISSING(
      "TSK338", REFUSED, "A step that was done by hand needs a proof, such as a ticket or a URL."),
  VALUE_TOO_LARGE(
      "TSK340", REFUSED, "A value is larger than what can be sent, or stored for a run."),
  SWITCH_REFUSED(
      "TSK341", REFUSED, "It is already paused, resumed or closed, or the command is too old."),
  UNDO_ASKED("TSK342", REFUSED, "This undo can itself do harm, so a responder has to request it."),
  CHANGED_MEANWHILE(
      "TSK361", REFUSED, "Somebody has changed the values that a timed change is to restore."),
  UNDO_VALUES_UNKNOWN(
      "TSK344",
      REFUSED,
      "An undo needs an output that is not known, or cannot follow a replaced input."),
  PLACE_CHANGED(
      "TSK347",
      REFUSED,
      "An undo or a finally would go to another place, or call another file, than was approved."),
  SYSTEM_MISSING(
      "TSK345",
      REFUSED,
      "A step needs a system or runner that tasuki.yml does not provide; nothing was started."),
  VALUE_ALTERED(
      "TSK346",
      REFUSED,
      "A change or a loop would take a value that Tasuki has masked, shortened or re-encoded."),
  UPLOAD_QUOTA(
      "TSK348", REFUSED, "A user has uploaded as much as they may without starting a run with it."),
  AGENT_RATE("TSK349", REFUSED, "An AI agent has made as many runs and notes as it may for now."),
  INCIDENT_UNKNOWN("TSK350", USAGE, "No incident has this id, or the caller may not know of it."),
  INCIDENT_REFUSED(
      "TSK351", REFUSED, "The incident does not take this command now, or not from this caller."),
  CLOSING_REFUSED(
      "TSK352",
      REFUSED,
      "A run, a failed rollback, a cleanup item or a regulatory notification is still open."),
  INSTALLATION_UNPROTECTED(
      "TSK360",
      REFUSED,
      "A new run may change nothing until tasuki setup has added the journal, the payload store and the history key."),
  // Targets.
  TARGET_TRANSIENT(
      "TSK401", TRANSIENT, "The target failed temporarily; the request had no effect."),
  TARGET_UNSENT(
      "TSK402", TRANSIENT, "The target could not be reached; the request was never sent."),
  TARGET_THROTTLED("TSK403", THROTTLED, "The target is throttling requests."),
  TARGET_CONFLICT("TSK404", CONFLICT, "The target changed meanwhile."),
  TARGET_DENIED("TSK405", DENIED, "The target denied the request."),
  TARGET_NOT_FOUND("TSK406", NOT_FOUND, "The target does not exist."),
  TARGET_INVALID("TSK407", INVALID, "The target rejected the request as invalid."),
  OUTCOME_UNKNOWN(
      "TSK408", UNKNOWN_OUTCOME, "It is not yet known whether the request took effect."),
  FENCED("TSK409", REFUSED, "The attempt is no longer the current one and did not act."),
  APPROVAL_STALE(
      "TSK410", REFUSED, "The target is no longer as it was approved; nothing was changed."),
  TARGET_UNCONFIGURED(
      "TSK411",
      INVALID,
      "The cluster or account is not in this worker's configuration, or has no identity for changes."),
  STEP_LATE("TSK412", REFUSED, "The step ran out of time."),
  CANCELLED("TSK413", REFUSED, "The step was cancelled before it changed anything more."),
  ASSERT_FAILED("TSK414", REFUSED, "The condition of an assert is false."),
  ACTION_WITHOUT_HAND(
      "TSK415", REFUSED, "This version has the contract of the action, but no handler for it."),
  STEP_STOPPED("TSK416", REFUSED, "A loop stopped because too many items failed."),
  LOCK_BUSY("TSK417", REFUSED, "A lock was not free in time."),
  CHILD_FAILED("TSK418", REFUSED, "A child runbook did not succeed."),
  EVIDENCE_LOST("TSK419", REFUSED, "Evidence could not be stored; the step counts as failed."),
  RUN_RESET(
      "TSK420",
      UNKNOWN_OUTCOME,
      "The run was set back to an earlier point; whether the step happened after it is not known."),
  TARGET_UNTOUCHABLE(
      "TSK425",
      REFUSED,
      "The object is protected unless tasuki.yml allows the change; nothing was changed."),
  ROLLOUT_STOPPED("TSK429", REFUSED, "A fresh pod failed, so no more pods were replaced."),
  SCRIPT_FAILED(
      "TSK433", REFUSED, "The script or workflow ran and failed; it may have changed things."),
  CHANGE_FAILED(
      "TSK435",
      REFUSED,
      "The change ran, and its output says that it failed; it may have changed things."),
  SCRIPT_RUNNING("TSK434", UNKNOWN_OUTCOME, "The script or workflow may still be running."),
  CONTRACT_UNMET(
      "TSK438",
      REFUSED,
      "The worker lacks the action in the form that the run has pinned; nothing was changed."),
  PREVIEW_NEEDS_APPROVAL(
      "TSK441",
      REFUSED,
      "The runner allows the script of this preview only with an approval; nothing was run."),
  NOT_LISTED(
      "TSK427",
      REFUSED,
      "The image, command or script is not allowed by this worker's configuration."),
  ADDRESS_REFUSED(
      "TSK440", DENIED, "The address is a loopback, link-local or metadata one; nothing was sent."),
  PAUSED("TSK430", REFUSED, "A user has paused this; nothing more was changed."),
  FROZEN("TSK431", REFUSED, "A freeze forbids changes there now; nothing more was changed."),
  SWITCHES_UNKNOWN(
      "TSK432", UNREACHABLE, "Pauses and freezes cannot be read now; nothing more was changed."),
  // Parts of Tasuki.
  TEMPORAL_UNREACHABLE("TSK501", UNREACHABLE, "Temporal cannot be reached."),
  STARTER_UNREACHABLE("TSK502", UNREACHABLE, "The starter cannot be reached."),
  NO_WORKER("TSK503", UNREACHABLE, "No worker answers for this run."),
  TOOL_MISSING("TSK504", UNREACHABLE, "A tool that is needed is missing and could not be fetched."),
  PORT_TAKEN("TSK505", UNREACHABLE, "A port that is needed is taken."),
  PAYLOAD_UNREACHABLE(
      "TSK506", UNREACHABLE, "The payload store cannot be reached, or lacks a value."),
  TASK_FAILS(
      "TSK509",
      UNREACHABLE,
      "A worker takes the run's workflow task and fails it again and again."),
  JOURNAL_UNREACHABLE(
      "TSK520", UNREACHABLE, "The journal cannot be written or read; changes wait for it."),
  JOURNAL_DAMAGED("TSK521", REFUSED, "The journal or an evidence bundle is not as it was written."),
  ISSUER_UNREACHABLE("TSK530", UNREACHABLE, "The keys of an OpenID provider cannot be fetched."),
  ALERTS_DEFERRED("TSK540", UNREACHABLE, "Alerts cannot be taken now; send them again."),
  STARTER_BUSY(
      "TSK541", UNREACHABLE, "The starter is receiving too much at once; send the request again."),
  INTERNAL_ERROR("TSK901", INTERNAL, "An internal error of Tasuki.");

  private final String id;
  private final ErrorCategory category;
  private final String meaning;

  RunbookError(String id, ErrorCategory category, String meaning) {
    this.id = id;
    this.category = category;
    this.meaning = meaning;
  }

  public static Optional<RunbookError> byId(String id) {
    return Arrays.stream(values()).filter(error -> error.id.equals(id)).findFirst();
  }

  /** The stable code, {@code TSK} and three digits. */
  public String id() {
    return id;
  }

  public ErrorCategory category() {
    return category;
  }

  /** One sentence, as it stands in {@code docs/reference/errors.md}. */
  public String meaning() {
    return meaning;
  }
}
