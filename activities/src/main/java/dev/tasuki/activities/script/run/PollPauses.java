package dev.tasuki.activities.script.run;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Comparators;
import java.time.Duration;

/**
 * Spaces the polls of a script that has found no free slot. The pause doubles, so the end of a
 * short script is seen soon, and a long one costs little. A worker that forgets a script only polls
 * early.
 */
final class PollPauses {
  private static final Duration FIRST = Duration.ofSeconds(1);
  private static final Duration LONGEST = Duration.ofSeconds(10);

  private final Cache<String, Duration> last =
      CacheBuilder.newBuilder()
          .maximumSize(10_000)
          .expireAfterWrite(Duration.ofMinutes(15))
          .build();

  Duration next(String script) {
    return last.asMap()
        .merge(script, FIRST, (pause, _) -> Comparators.min(pause.multipliedBy(2), LONGEST));
  }
}
