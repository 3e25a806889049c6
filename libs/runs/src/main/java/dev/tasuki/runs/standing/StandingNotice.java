package dev.tasuki.runs.standing;

import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Something that approvers are told about a standing approval.
 *
 * @param key the same for every delivery of this notice
 * @param run the id of the run that uses it, if the notice is about a use
 * @param asks whether its approvers have to act
 */
public record StandingNotice(
    StandingRecord request, String key, Text says, Optional<String> run, boolean asks, Instant at) {
  private static final Duration REMINDER = Duration.ofDays(7);

  /** What a change of an approval means for its approvers, if anything. */
  public static Optional<StandingNotice> of(
      Optional<StandingApproval> before, StandingApproval after, Instant now) {
    StandingRecord request = after.request().body();
    if (before.isEmpty()) {
      return Optional.of(
          asking(
              after,
              "requested",
              Text.of("standing.notice.requested", request.person().name(), request.reason()),
              now));
    }
    if (before.get().revocation().isEmpty() && after.revocation().isPresent()) {
      return Optional.of(
          new StandingNotice(
              request, "revoked", after.revocation().get(), Optional.empty(), false, now));
    }
    if (after.revision() > before.get().revision()) {
      return Optional.of(
          asking(
              after,
              "suspended-" + after.revision(),
              Text.of("standing.suspended", after.suspension().orElseThrow()),
              now));
    }
    if (after.timesUsed() > before.get().timesUsed()) {
      RootRun run = after.uses().getLast().run();
      String grantors =
          String.join(", ", new StandingProof(after.request(), after.grants()).grantors());
      return Optional.of(
          new StandingNotice(
              request,
              run.firstRunId(),
              Text.of("standing.notice.used", run.workflowId(), grantors),
              Optional.of(run.workflowId()),
              false,
              now));
    }
    return Optional.empty();
  }

  /** A week before it expires, or after two thirds of a shorter life. */
  public static Instant reminderDue(StandingApproval approval) {
    Instant until = approval.terms().until();
    Duration third = Duration.between(approval.request().body().at(), until).dividedBy(3);
    return until.minus(third.compareTo(REMINDER) < 0 ? third : REMINDER);
  }

  public static StandingNotice reminder(StandingApproval approval, Instant now) {
    return asking(
        approval,
        "expires",
        Text.of("standing.notice.expires", approval.terms().until(), approval.id()),
        now);
  }

  private static StandingNotice asking(
      StandingApproval approval, String key, Text says, Instant now) {
    return new StandingNotice(approval.request().body(), key, says, Optional.empty(), true, now);
  }
}
