package dev.tasuki.starter.agent;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Counts the runs and notes of each agent within the last hour, in this starter's memory. */
@Singleton
final class AgentRates {
  private static final Duration WINDOW = Duration.ofHours(1);

  private final Clock clock;
  private final Map<String, Deque<Instant>> made = new HashMap<>();

  AgentRates(Clock clock) {
    this.clock = clock;
  }

  /**
   * Does the work if the agent has any left. What is refused does not count; what may have happened
   * does.
   *
   * @param counts whether a result is something new
   * @throws RunbookException {@code AGENT_RATE}
   */
  <T> T within(String agent, int perHour, Supplier<T> work, Predicate<T> counts) {
    Instant taken = take(agent, perHour);
    try {
      T result = work.get();
      if (!counts.test(result)) {
        giveBack(agent, taken);
      }
      return result;
    } catch (RunbookException e) {
      if (!e.error().category().passing()) {
        giveBack(agent, taken);
      }
      throw e;
    }
  }

  private synchronized Instant take(String agent, int perHour) {
    Instant now = clock.instant();
    Deque<Instant> times = timesOf(agent);
    times.removeIf(time -> !time.plus(WINDOW).isAfter(now));
    if (times.size() >= perHour) {
      long minutes = Duration.between(now, times.getFirst().plus(WINDOW)).toMinutes() + 1;
      throw new RunbookException(
          RunbookError.AGENT_RATE, Text.of("agent.rate", agent, perHour, minutes));
    }
    times.addLast(now);
    return now;
  }

  private synchronized void giveBack(String agent, Instant taken) {
    timesOf(agent).removeLastOccurrence(taken);
  }

  private Deque<Instant> timesOf(String agent) {
    return made.computeIfAbsent(agent, _ -> new ArrayDeque<>());
  }
}
