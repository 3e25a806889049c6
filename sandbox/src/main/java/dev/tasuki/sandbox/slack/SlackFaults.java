package dev.tasuki.sandbox.slack;

import java.time.Clock;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What goes wrong with calls of the Web API: outages, refusals and rate limits. Thread-safe. */
public final class SlackFaults {
  /** Calls a minute of Slack's tiers; 100 for the other methods. */
  private static final Map<String, Integer> PER_MINUTE =
      Map.of(
          "chat.postMessage",
          300,
          "chat.update",
          50,
          "conversations.history",
          50,
          "conversations.replies",
          50,
          "conversations.invite",
          50,
          "conversations.create",
          20,
          "conversations.setTopic",
          20,
          "usergroups.list",
          20);

  /** Slack allows "short bursts" over one message a second in a channel, and gives no number. */
  private static final int BURST = 5;

  /** How a call is answered in place of its effect. */
  record Fault(int status, String word, long retryAfterSeconds) {}

  private record Planned(Fault fault, int left) {}

  private final Clock clock;
  private final Map<String, Planned> planned = new HashMap<>();
  private final Set<String> archived = new HashSet<>();
  private final Map<String, Long> freeAt = new HashMap<>();
  private Optional<Fault> always = Optional.empty();
  private boolean tiers;

  SlackFaults(Clock clock) {
    this.clock = clock;
  }

  public synchronized void revokeToken() {
    always = Optional.of(new Fault(200, "token_revoked", 0));
  }

  public synchronized void archive(String channel) {
    archived.add(channel);
  }

  /** Refuses the next calls of a method with a word of Slack, such as {@code invalid_blocks}. */
  public synchronized void refuse(String method, int times, String word) {
    planned.put(method, new Planned(new Fault(200, word, 0), times));
  }

  /** From now on, calls beyond Slack's rate limits get 429. */
  public synchronized void enforceTiers() {
    tiers = true;
  }

  public synchronized void recover() {
    always = Optional.empty();
    planned.clear();
    archived.clear();
  }

  synchronized void throttle(String method, int times, int seconds) {
    planned.put(method, new Planned(new Fault(429, "ratelimited", seconds), times));
  }

  synchronized Optional<Fault> take(String method, String channel) {
    Planned next = planned.get(method);
    if (next != null && next.left() > 0) {
      planned.put(method, new Planned(next.fault(), next.left() - 1));
      return Optional.of(next.fault());
    }
    if (archived.contains(channel) && method.startsWith("chat.")) {
      return Optional.of(new Fault(200, "is_archived", 0));
    }
    if (always.isPresent() || !tiers) {
      return always;
    }
    int perMinute = PER_MINUTE.getOrDefault(method, 100);
    return limited(method, 60_000L / perMinute, perMinute)
        .or(() ->
            method.equals("chat.postMessage") ? limited(channel, 1_000, BURST) : Optional.empty());
  }

  private Optional<Fault> limited(String bucket, long eachMillis, int burst) {
    long free = Math.max(freeAt.getOrDefault(bucket, 0L), clock.millis()) + eachMillis;
    long over = free - clock.millis() - burst * eachMillis;
    if (over > 0) {
      return Optional.of(new Fault(429, "ratelimited", Math.ceilDiv(over, 1_000)));
    }
    freeAt.put(bucket, free);
    return Optional.empty();
  }
}
