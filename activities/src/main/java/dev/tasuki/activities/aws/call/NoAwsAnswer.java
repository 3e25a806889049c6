package dev.tasuki.activities.aws.call;

import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.values.error.Explained;
import dev.tasuki.values.message.Text;

/** AWS was not reached, or nothing readable came back in time. */
public final class NoAwsAnswer extends RuntimeException implements Explained {
  private static final long serialVersionUID = 1L;

  private final transient Text message;
  private final boolean sent;
  private final boolean timedOut;

  public NoAwsAnswer(Text message, boolean sent, boolean timedOut) {
    super(message.english());
    this.message = message;
    this.sent = sent;
    this.timedOut = timedOut;
  }

  @Override
  public Text text() {
    return message;
  }

  public boolean timedOut() {
    return timedOut;
  }

  public TargetFailure failure() {

    return sent ? new TargetFailure.Unanswered(message) : new TargetFailure.Unsent(message);
  }
}
