package dev.tasuki.activities.dispatch;

import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.handler.ApprovedFacts;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.catalogue.declared.DeclaredAction;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.protocol.activity.SentAttempts;
import dev.tasuki.protocol.journal.AttemptEntries;
import dev.tasuki.protocol.journal.IntentId;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.binding.Binding;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.temporal.failure.ApplicationFailure;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Writes a change's intent before the handler acts, and its outcome before Temporal hears of it.
 */
final class AttemptJournal {
  private final Journal journal;
  private final AttemptEntries entries;
  private final Attempt attempt;
  private final ActionCall call;
  private final long deadlineNanos;
  private final ActionContract<?, ?> contract;

  /** The journal may then lack the attempts that the history lacks. */
  private final boolean failedOver;

  private boolean outcomeDue;

  /** The journal has an attempt that the run's history lacks. The run takes that as a reset. */
  static final class HistoryLost extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Identifies the history loss. Steps that report the same loss share one new approval. */
    private final long found;

    private HistoryLost(long found) {
      this.found = found;
    }

    ApplicationFailure asFailure() {
      return FailureMapper.reset(
          "history lost before " + Instant.ofEpochMilli(found), Text.of("journal.begun"));
    }
  }

  AttemptJournal(
      Journal journal,
      ActionContract<?, ?> contract,
      Attempt attempt,
      ActivityTask task,
      boolean failedOver,
      List<BoundPart> reached) {
    this.failedOver = failedOver;
    this.journal = journal;
    this.attempt = attempt;
    this.call = attempt.call().boundBy(Optional.of(new Binding(reached, false, List.of())));
    this.contract = contract;
    this.deadlineNanos = System.nanoTime() + task.startToClose().toNanos();
    this.entries =
        new AttemptEntries(
            contract.name(),
            call,
            DeclaredAction.ofTeam(contract).map(DeclaredAction::implementation));
  }

  /** Records the intent to make a change, and throws if the handler must not proceed. */
  void intend() {
    if (!journal.recentIds(entries.intentIdOfEarlierRelease()).isEmpty()
        || !journal.appendFirst(
            entries.intent(attempt.proven().requester(), attempt.proven().approvers()))) {
      throw new HistoryLost(
          call.sent().map(SentAttempts::latest).orElseGet(System::currentTimeMillis));
    }
    SentAttempts sent = call.sent().orElse(SentAttempts.NONE);
    long forgotten = forgotten().mapToLong(IntentId::time).max().orElse(0);
    // One acknowledgement of a reset covers all steps that are safe to repeat.
    boolean acknowledged =
        !call.cleared().isEmpty() && contract.facts(call.input()).repeat() == Repeat.SAFE;
    if (!acknowledged && forgotten > sent.examinedUntil()) {
      var _ = stored(entries.notDone(Text.of("journal.begun")));
      throw new HistoryLost(forgotten < sent.lossFound() ? sent.lossFound() : sent.latest());
    }
    outcomeDue = true;
  }

  /** The attempts of this step that may have changed something, and that the run does not know. */
  private Stream<IntentId> forgotten() {
    return IntentId.of(call).stream()
        .flatMap(own -> IntentId.inJournal(journal, own.parent(), own.run(), own.step()).stream())
        .filter(it -> !call.sent().orElseThrow().times().contains(it.time()));
  }

  /**
   * A child that a reset parent starts again has new tokens. Plug-ins and scripts allow for that
   * themselves.
   */
  private boolean mayHaveHadOtherTokens() {
    if ((failedOver || journal.equals(Journal.NONE))
        && attempt.proven().root().isPresent()
        && DeclaredAction.ofTeam(contract).isEmpty()
        && contract.repeat() != Repeat.ATTACH) {
      return true;
    }
    return forgotten().anyMatch(it -> !it.asksTheSame(IntentId.of(call).orElseThrow()));
  }

  /** A probe cannot rule out a forgotten attempt that used other inputs, settings or tokens. */
  ProbeAnswer probed(ProbeAnswer found, ActionHandler<?, ?> prober) {
    // A loss of history can also take the note in which a known attempt has named its settings.
    boolean blind =
        found instanceof ProbeAnswer.DidNotHappen
            && (call.group() == ActionCall.ANY_GROUP
                ? mayHaveHadOtherTokens() || ApprovedFacts.nameOtherImplementation(prober, call)
                : ApprovedFacts.nameOtherSettings(prober, call));
    ProbeAnswer answer =
        blind ? new ProbeAnswer.CannotTell(Text.of("journal.other-attempt")) : found;
    var _ = stored(entries.probe(answer));
    return answer;
  }

  void answered(ActionAnswer answer) {
    if (outcomeDue) {
      storeOutcome(entries.outcome(answer));
    }
  }

  /** Writes the outcome of a change that an earlier activity has started. */
  void followed(ExecutionReport report) {
    entries.outcome(report).ifPresent(this::storeOutcome);
  }

  private void storeOutcome(JournalEntry outcome) {
    if (!stored(outcome)) {
      throw new RunbookException(RunbookError.OUTCOME_UNKNOWN, Text.of("journal.outcome-late"));
    }
  }

  ApplicationFailure failed(ApplicationFailure failure) {
    if (outcomeDue) {
      var _ = stored(entries.outcome(failure.getDetails().get(0, FailureDetails.class)));
    }
    return failure;
  }

  /** Waits until the attempt's deadline. After that, the entry remains in the spool. */
  private boolean stored(JournalEntry entry) {
    outcomeDue = false;
    CompletableFuture<Void> stored = journal.report(entry);
    try {
      stored.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException e) {
      return false;
    }
  }
}
