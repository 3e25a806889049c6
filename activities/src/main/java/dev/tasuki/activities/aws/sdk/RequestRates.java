package dev.tasuki.activities.aws.sdk;

import com.google.common.util.concurrent.RateLimiter;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How fast a worker asks one service of one account, over all runs. The rate halves when AWS
 * throttles, and grows back with each answer.
 */
final class RequestRates {
  /** CloudTrail's event history has a much lower limit than the rest of it, in each region. */
  private static final String LOOKUPS = "cloudtrail LookupEvents";

  private static final double USUAL_PER_SECOND = 50;
  private static final Map<String, Double> OTHERS_PER_SECOND =
      Map.of(
          "s3", 200.0, "iam", 15.0, "route53", 5.0, "organizations", 5.0, "ce", 5.0, LOOKUPS, 2.0);
  private static final double LEAST_PER_SECOND = 1;
  private static final double GROWTH = 1.05;
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

  private final Map<List<String>, SharedRate> rates = new ConcurrentHashMap<>();

  SharedRate of(String account, String region, String service, String operation) {
    boolean lookup = LOOKUPS.equals(service + " " + operation);
    return rates.computeIfAbsent(
        lookup ? List.of(account, LOOKUPS, region) : List.of(account, service),
        _ -> new SharedRate(account, lookup ? LOOKUPS : service));
  }

  static final class SharedRate {
    private final String account;
    private final String service;
    private final double most;
    private final RateLimiter limiter;

    private SharedRate(String account, String service) {
      this.account = account;
      this.service = service;
      most = OTHERS_PER_SECOND.getOrDefault(service, USUAL_PER_SECOND);
      limiter = RateLimiter.create(most);
    }

    /** Waits for the next turn, or throws {@code TARGET_THROTTLED} where that is far off. */
    void await() {
      if (!limiter.tryAcquire(LONGEST_WAIT)) {
        throw new RunbookException(
            RunbookError.TARGET_THROTTLED, Text.of("call.too-many", service, account));
      }
    }

    synchronized void throttled() {
      limiter.setRate(Math.max(LEAST_PER_SECOND, perSecond() / 2));
    }

    synchronized void answered() {
      limiter.setRate(Math.min(most, perSecond() * GROWTH));
    }

    double perSecond() {
      return limiter.getRate();
    }
  }
}
