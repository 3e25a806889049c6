package dev.tasuki.activities.aws.call;

import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.values.message.Text;

/** AWS was not reached, or nothing readable came back in time. */
public final class NoAwsAnswer extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean sent;
  private final boolean timedOut;

  public NoAwsAnswer(String message, boolean sent, boolean timedOut) {
    super(message);
    this.sent = sent;
    this.timedOut = timedOut;
  }

  public boolean timedOut() {
    return timedOut;
  }

  public TargetFailure failure() {
    Text message = Text.unkeyed(String.valueOf(getMessage()));
    return sent ? new TargetFailure.Unanswered(message) : new TargetFailure.Unsent(message);
  }
}
