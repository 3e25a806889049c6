package dev.tasuki.protocol.activity;

import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Where the run's messages now stand; empty where no channel is configured. */
public record Announced(SortedMap<String, String> messages, Optional<Later> later) {
  public Announced {
    messages = Collections.unmodifiableSortedMap(new TreeMap<>(messages));
  }

  /** Everything was sent. */
  public Announced(SortedMap<String, String> messages) {
    this(messages, Optional.empty());
  }

  /** Slack's rate limits left something unsent: the run asks again after this time. */
  public record Later(Duration after, boolean complete) {}

  /** Whether {@code messages} has all that was ever posted. */
  public boolean complete() {
    return later.map(Later::complete).orElse(true);
  }
}
