package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The pause of a run, and the cancellations from outside Tasuki, which pause it too. */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonFields
public final class PauseMemory {
  private Optional<Pause> pause = Optional.empty();
  private Optional<Cancellations> cancellation = Optional.empty();

  /** The time of the latest command to pause or resume the run. */
  private Optional<Instant> switchedAt = Optional.empty();

  @JsonFields
  private static final class Cancellations {
    private int count;
    private Optional<Instant> asksSince = Optional.empty();

    /** Whether a starter was last told to pause the run. */
    private boolean pauseSent;
  }

  /** The pause that a signed command has ordered. */
  public Optional<Pause> signed() {
    return pause;
  }

  public boolean isOutdated(SwitchRecord order) {
    return switchedAt.filter(at -> !order.at().isAfter(at)).isPresent();
  }

  /** Since when the run asks what a cancellation is to mean. */
  public Optional<Instant> cancelledSince() {
    return cancellation.flatMap(it -> it.asksSince);
  }

  /** How many cancellations there were, which is the revision of the question. */
  public int cancellations() {
    return cancellation.orElseThrow().count;
  }

  public boolean isSent() {
    return cancellation.filter(it -> it.pauseSent).isPresent();
  }

  public void turn(SwitchRecord order) {
    switchedAt = Optional.of(order.at());
    String by = order.person().name();
    pause =
        Optional.of(
                new Pause(order.scope(), order.name(), by, order.reason(), order.at(), List.of()))
            .filter(_ -> order.paused());
  }

  public void resumeWithParent() {
    pause = Optional.empty();
  }

  public void askAboutCancellation(Instant now) {
    Cancellations all = cancellation.orElseGet(Cancellations::new);
    all.count++;
    all.asksSince = Optional.of(now);
    cancellation = Optional.of(all);
  }

  public void closeQuestion() {
    cancellation.orElseThrow().asksSince = Optional.empty();
  }

  /** A starter is being told to pause the run for the open question, or to end that pause. */
  public void send() {
    cancellation.orElseThrow().pauseSent = cancelledSince().isPresent();
  }
}
