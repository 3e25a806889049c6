package dev.tasuki.simulator;

import java.time.Instant;

/** One change as a target has recorded it. */
final class Effect {
  final Request request;

  /** What the change returns, and its undo needs. No other effect has the same. */
  final String receipt;

  final Instant began;

  /** {@link Instant#MAX} while its script is running. */
  Instant ended;

  boolean whole;

  /** From when it may happen again, because a person has asked for that. */
  Instant repeatableFrom = Instant.MAX;

  /** A person has told the run to go on as if it had not happened. */
  boolean disowned;

  /**
   * What a target was asked to do.
   *
   * @param site where the worker's settings pointed; 0 for an action without settings
   * @param token empty for work that a person does
   */
  record Request(
      StepId step, String action, String host, int site, String value, String token, Instant sent) {
    boolean byHand() {
      return token.isEmpty();
    }

    boolean asksTheSame(Request other) {
      return step.equals(other.step) && host.equals(other.host) && value.equals(other.value);
    }

    @Override
    public String toString() {
      return "%s (%s on %s%s)".formatted(step, value, host, site > 1 ? " at site " + site : "");
    }
  }

  Effect(Request request, String receipt, Instant began) {
    this.request = request;
    this.receipt = receipt;
    this.began = began;
    this.ended = began;
  }

  StepId step() {
    return request.step();
  }

  boolean running() {
    return ended.equals(Instant.MAX);
  }

  @Override
  public String toString() {
    return request + (whole ? " with the receipt " : ", incomplete, with the receipt ") + receipt;
  }
}
