package dev.tasuki.workflows.interpreter.state;

import dev.tasuki.protocol.activity.SentAttempts;
import dev.tasuki.workflows.interpreter.protocol.CallFailure;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** What a step needs to tell its own attempts from those in a lost part of the history. */
@JsonFields
public final class ResetMemory {
  private SentAttempts sent = SentAttempts.NONE;

  /** Whether the latest attempt was in flight at the reset point, and so may have taken effect. */
  private boolean sentAcrossReset;

  private Optional<String> reset = Optional.empty();
  private final SortedSet<String> cleared = new TreeSet<>();

  public SentAttempts sent() {
    return sent;
  }

  /** The reset for which a worker has refused the last attempt, until that is resolved. */
  public Optional<String> blocking() {
    return reset;
  }

  /** Returns a copy of the resets that a probe or a responder has cleared. */
  public SortedSet<String> cleared() {
    return new TreeSet<>(cleared);
  }

  void sending(long time) {
    sent = sent.and(time);
    sentAcrossReset = false;
  }

  /** Forgets a call without effect, since a delivery before a history loss may have had one. */
  public void failed(CallFailure failure) {
    if (failure.neverStarted() || failure.untouched()) {
      sent = sent.withoutLatest();
    } else {
      sentAcrossReset = failure.reset().isPresent();
    }
  }

  /** Records a reset. An attempt that spans it counts as forgotten; a probe explains only one. */
  void notice(String found, Instant now) {
    reset = Optional.of(found);
    sent = (sentAcrossReset ? sent.withoutLatest() : sent).examinedAt(now);
    sentAcrossReset = false;
  }

  /** Allows the step to act despite the blocking reset, also when a worker finds it again. */
  public void clearBlocking() {
    reset.ifPresent(it -> cleared.add(it));
    forgetBlocking();
  }

  /** What a probe or a responder has said about one try does not hold for the next. */
  public void askAgain() {
    cleared.clear();
    sent = sent.examinedAt(Instant.EPOCH);
  }

  /** The step no longer waits, but a worker that finds the reset again may refuse it again. */
  public void forgetBlocking() {
    reset = Optional.empty();
  }
}
