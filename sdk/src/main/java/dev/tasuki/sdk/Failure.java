package dev.tasuki.sdk;

/**
 * A failure with a kind and a message for users. Any other exception works too; use this one to
 * give a Japanese message or a more exact error. It does not promise that nothing was changed, as
 * its subclass {@link Refusal} does.
 */
public class Failure extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** What went wrong. */
  private final Kind kind;

  /** The message for users who read Japanese. */
  private final String messageJa;

  /** Takes a message that says what is wrong and what to do. It must hold no secret. */
  public Failure(Kind kind, String message) {
    this(kind, message, message);
  }

  /** Takes a message and its Japanese version. */
  public Failure(Kind kind, String message, String messageJa) {
    super(message);
    this.kind = kind;
    this.messageJa = messageJa;
  }

  /** Returns what went wrong. */
  public final Kind kind() {
    return kind;
  }

  /** Returns the message, in Japanese if a Japanese version was given. */
  public final String messageJa() {
    return messageJa;
  }

  /** Selects Tasuki's error code. Later releases can add constants. */
  public enum Kind {
    /** The request or the state of the target does not allow the action. */
    INVALID,
    /** Something that the input names does not exist. */
    NOT_FOUND,
    /** The credentials lack a permission. */
    DENIED,
    /** The target did not reach the expected state in time. */
    TIMED_OUT
  }
}
