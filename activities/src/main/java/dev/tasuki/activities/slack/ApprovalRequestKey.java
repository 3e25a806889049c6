package dev.tasuki.activities.slack;

import dev.tasuki.runs.view.parts.OpenApproval;
import java.util.Optional;

/** Which approval request a message is about; as text the key {@code gate:PATH:REVISION}. */
record ApprovalRequestKey(String gate, int revision) {
  private static final String PREFIX = "gate:";

  static ApprovalRequestKey of(OpenApproval request) {
    return new ApprovalRequestKey(request.gate(), request.revision());
  }

  String text() {
    return PREFIX + gate + ":" + revision;
  }

  static Optional<ApprovalRequestKey> parse(String text) {
    int end = text.lastIndexOf(':');
    if (!text.startsWith(PREFIX) || end <= PREFIX.length()) {
      return Optional.empty();
    }
    String revision = text.substring(end + 1);
    return revision.matches("[1-9][0-9]{0,8}")
        ? Optional.of(
            new ApprovalRequestKey(
                text.substring(PREFIX.length(), end), Integer.parseInt(revision)))
        : Optional.empty();
  }
}
