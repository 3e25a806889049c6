package dev.tasuki.protocol.standing;

import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.StandingEntries;
import dev.tasuki.runs.standing.StandingApproval;
import dev.tasuki.runs.standing.StandingBoard;
import dev.tasuki.runs.standing.StandingEvent;
import dev.tasuki.runs.standing.StandingUse;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Ends the standing approvals whose renewals were granted. Suspends those whose runs have gone
 * wrong, and all of them if Temporal was set back.
 */
public record StandingWatch(
    StandingRegistry registry, StandingJudge judge, Journal journal, InstantSource clock) {
  /** Such a hold says nothing about the run's changes. */
  private static final List<String> HARMLESS_HOLDS =
      Stream.of(
              RunbookError.FROZEN,
              RunbookError.PAUSED,
              RunbookError.LOCK_BUSY,
              RunbookError.QUESTION_CLOSED)
          .map(RunbookError::id)
          .toList();

  /** The input and the answer of the activity that looks at all open uses. */
  public record Round(Instant at) {}

  public Round settleAll(Round round) {
    reconcile().approvals().forEach(this::settle);
    return round;
  }

  /** Applies to the board what only the journal shows, such as a revocation, and returns it. */
  public StandingBoard reconcile() {
    // A use reaches the journal after the registry, so the journal must be read first.
    Set<String> ids = Set.copyOf(journal.recentIds(StandingEntries.PREFIX));
    StandingBoard board = afterRenewals(registry.board(), ids);
    List<StandingApproval> open =
        board.approvals().stream().filter(it -> it.whyOver(clock.instant()).isEmpty()).toList();
    if (open.isEmpty()) {
      return board;
    }
    List<StandingApproval> behind =
        open.stream().filter(it -> StandingEntries.areAhead(ids, it)).toList();
    Instant setBack = behind.isEmpty() ? registry.setBackAt().orElse(Instant.MIN) : Instant.MAX;
    boolean changed = false;
    // Those that show the loss come last, so that it still shows if this process dies midway.
    for (StandingApproval approval :
        open.stream().sorted(Comparator.comparing(behind::contains)).toList()) {
      if (StandingEntries.haveRevocation(ids, approval)) {
        var _ = registry.apply(new StandingEvent.RevocationFound(approval.id()));
        changed = true;
      } else if (behind.contains(approval)
          || approval.grants().stream().anyMatch(it -> it.body().at().isBefore(setBack))) {
        var _ = suspend(approval, Text.of("standing.set-back"));
        changed = true;
      }
    }
    return changed ? registry.board() : board;
  }

  /** This comes before any suspension, which would remove the grants that show a renewal. */
  private StandingBoard afterRenewals(StandingBoard board, Set<String> ids) {
    boolean changed = false;
    for (StandingApproval approval : board.approvals()) {
      Optional<String> renewal =
          approval.whyOver(clock.instant()).isPresent()
              ? Optional.empty()
              : StandingEntries.renewalIn(ids, approval).or(() -> grantedRenewal(board, approval));
      if (renewal.isPresent()) {
        journal.keep(StandingEntries.replacement(approval, renewal.get(), clock.instant()));
        var _ = registry.apply(new StandingEvent.Replaced(approval.id(), renewal.get()));
        changed = true;
      }
    }
    return changed ? registry.board() : board;
  }

  private Optional<String> grantedRenewal(StandingBoard board, StandingApproval earlier) {
    return board.approvals().stream()
        .dropWhile(it -> !it.id().equals(earlier.id()))
        .skip(1)
        .filter(it -> it.request().body().renews(earlier.request().body()) && judge.wasGranted(it))
        .map(StandingApproval::id)
        .findFirst();
  }

  /** Looks at the runs that are using an approval, and returns it as it then stands. */
  public StandingApproval settle(StandingApproval before) {
    StandingApproval approval = before;
    for (StandingUse use : before.uses().stream().filter(StandingUse::open).toList()) {
      List<Optional<RunView>> runs = use.runs().stream().map(registry::view).toList();
      Optional<Text> failure =
          runs.stream().flatMap(run -> failure(use.run().workflowId(), run).stream()).findFirst();
      if (failure.isPresent()
          && use.revision() == approval.revision()
          && approval.whyOver(clock.instant()).isEmpty()) {
        approval = suspend(approval, failure.get());
      }
      if (runs.stream().flatMap(Optional::stream).allMatch(run -> run.state().ended())) {
        String result =
            runs.getFirst()
                .map(run ->
                    RunState.shown(
                        run.state().word(), run.results().verified(), run.results().caveat()))
                .orElse("terminated");
        approval =
            registry.apply(new StandingEvent.Ended(approval.id(), use.run(), use.runs(), result));
      }
    }
    return approval;
  }

  private static Optional<Text> failure(String id, Optional<RunView> view) {
    if (view.isEmpty()) {
      return Optional.of(Text.of("standing.run-failed", id));
    }
    RunView run = view.get();
    if (run.state() == RunState.HANDED_OVER
        || run.results().verified().equals(Optional.of(false))) {
      return Optional.of(Text.of("standing.run-unverified", id));
    }
    boolean failed =
        run.state().ended()
            ? !run.state().good() || run.results().caveat().isPresent()
            : run.state() == RunState.UNDOING
                || run.open().held().stream().anyMatch(it -> !HARMLESS_HOLDS.contains(it.code()));
    return failed ? Optional.of(Text.of("standing.run-failed", id)) : Optional.empty();
  }

  private StandingApproval suspend(StandingApproval approval, Text why) {
    StandingApproval suspended =
        registry.apply(new StandingEvent.Suspended(approval.id(), approval.revision(), why));
    journal.keep(StandingEntries.suspension(approval, why, clock.instant()));
    return suspended;
  }
}
