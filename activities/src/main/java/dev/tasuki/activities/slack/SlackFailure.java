package dev.tasuki.activities.slack;

import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.values.error.RunbookError;
import java.util.Set;

/** A call to Slack that failed, with what is known of its effect. */
final class SlackFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final Set<String> CHANNEL_UNUSABLE =
      Set.of(
          "is_archived", "is_inactive", "channel_not_found", "not_in_channel", "restricted_action");

  private final transient TargetFailure failure;
  private final String word;

  SlackFailure(TargetFailure failure, String word) {
    super(failure.message());
    this.word = word;
    this.failure = failure;
  }

  SlackFailure(TargetFailure failure, Throwable cause) {
    super(failure.message(), cause);
    this.word = "";
    this.failure = failure;
  }

  TargetFailure failure() {
    return failure;
  }

  boolean notFound() {
    return failure instanceof TargetFailure.Refused refused
        && refused.code() == RunbookError.TARGET_NOT_FOUND;
  }

  /** Whether the channel takes no messages of the app, as an archived one does. */
  boolean channelUnusable() {
    return CHANNEL_UNUSABLE.contains(word);
  }

  /** Whether Slack refused, and will go on refusing until somebody does something. */
  boolean lasting() {
    return failure instanceof TargetFailure.Refused refused && !refused.code().category().passing();
  }

  /** Slack's word for a refusal; empty for another failure. */
  String word() {
    return word;
  }
}
