package dev.tasuki.sandbox.slack;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A message visible to only one user. */
public record EphemeralMessage(
    String ts, String user, String text, List<Map<String, Object>> blocks) {
  ChannelMessage asMessage() {
    return new ChannelMessage(ts, Optional.empty(), false, text, blocks, Optional.empty(), 0);
  }
}
