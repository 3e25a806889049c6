package dev.tasuki.protocol.notice;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.util.List;
import java.util.Optional;

/**
 * Something that does not work as users expect, and of which they are told once.
 *
 * @param alert name of the alert; empty for a file
 * @param runbook id of the runbook that the alert fits; empty for a file
 * @param error code of the reason, if it has one
 * @param whyText the reason, with what to do next
 * @param command that helps
 * @param slackUsers ids of those whom it concerns most
 * @param forOwner if present, it is posted in place of the message of the kind
 */
public record Notice(
    Kind kind,
    String alert,
    String runbook,
    Optional<RunbookError> error,
    @WithEnglish("why") Text whyText,
    String command,
    @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<List<String>> slackUsers,
    Optional<OwnerNotice> forOwner) {
  /** One for the installation's own Slack channel. */
  public Notice(
      Kind kind,
      String alert,
      String runbook,
      Optional<RunbookError> error,
      Text whyText,
      String command,
      Optional<List<String>> slackUsers) {
    this(kind, alert, runbook, error, whyText, command, slackUsers, Optional.empty());
  }

  /** One about a schedule. */
  public static Notice ofSchedule(String runbook, OwnerNotice notice) {
    return new Notice(
        Kind.SCHEDULE,
        "",
        runbook,
        Optional.empty(),
        notice.title(),
        "tasuki schedules",
        Optional.empty(),
        Optional.of(notice));
  }

  /** One that calls nobody by name. */
  public Notice(
      Kind kind,
      String alert,
      String runbook,
      Optional<RunbookError> error,
      Text why,
      String command) {
    this(kind, alert, runbook, error, why, command, Optional.empty());
  }

  /** What does not work. */
  public enum Kind {
    /** An alert fits a runbook, and nothing could be started for it. */
    ALERT,
    /** A schedule needs attention, or has recovered. */
    SCHEDULE,
    /** The morning message: {@code why} is all of it, line by line, in the configured language. */
    READINESS,
    /** A file of runbooks has errors, and is not loaded. */
    FILE,
    /** Everything is paused, since the record of pauses and freezes was lost. */
    SWITCHES,
    /** Temporal has lost a run, or a part of one, that the journal has. */
    RESTORE,
    /** The heartbeat of an alert source has stopped. */
    SILENCE,
    /** The newest commit of the followed branch has errors, or cannot be read. */
    BRANCH_REFUSED,
    /** After that, the newest commit is in force again; {@code why} names it. */
    BRANCH_IN_FORCE
  }
}
