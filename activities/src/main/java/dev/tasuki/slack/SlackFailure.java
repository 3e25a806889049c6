package dev.tasuki.slack;

import dev.tasuki.activity.TargetFailure;
import dev.tasuki.problem.RunbookError;

/** A call to Slack that failed, with what is known of its effect. */
final class SlackFailure extends RuntimeException {
  private static final long serialVersionUID = 1L;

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

  /** Slack's word for a refusal; empty for another failure. */
  String word() {
    return word;
  }
}
