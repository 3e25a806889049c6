package dev.tasuki.sdk;

/**
 * Fails a step, and promises that this call of the action <b>changed nothing</b>. Tasuki shows the
 * message, and does not probe, repeat or undo the call.
 *
 * <p>Throw it if a check fails before the first change, or if the target clearly rejects the only
 * request, as with HTTP 403. Never throw it for a timeout, a lost connection or HTTP 5xx, because
 * the target may have made the change.
 */
public final class Refusal extends Failure {
  private static final long serialVersionUID = 1;

  /** Takes a message that says what is wrong and what to do. It must hold no secret. */
  public Refusal(String message) {
    super(Kind.INVALID, message);
  }

  /** Takes a message and its Japanese version. */
  public Refusal(String message, String messageJa) {
    super(Kind.INVALID, message, messageJa);
  }

  /** Takes another kind than {@link Failure.Kind#INVALID}, and a message. */
  public Refusal(Kind kind, String message) {
    super(kind, message);
  }

  /** Takes a kind, a message and its Japanese version. */
  public Refusal(Kind kind, String message, String messageJa) {
    super(kind, message, messageJa);
  }
}
