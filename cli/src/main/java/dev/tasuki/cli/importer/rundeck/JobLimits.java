package dev.tasuki.cli.importer.rundeck;

import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The timeout and the retries of a job. One that an option gives is left unread, and so listed. */
final class JobLimits {
  private static final Pattern AMOUNT = Pattern.compile("([0-9]{1,7})\\s*([smhdw]?)\\s*");
  private static final Map<String, Long> SECONDS =
      Map.of("m", 60L, "h", 3600L, "d", 86_400L, "w", 604_800L);
  private static final Duration SCRIPT_DEFAULT = Duration.ofMinutes(30);
  private static final Duration RUN_DEFAULT = Duration.ofHours(2);

  private final Job job;
  private final Duration timeout;

  JobLimits(Job job) {
    this.job = job;
    timeout = duration(job.fields(), "timeout");
    job.fields().skipIf("retry", "0");
    if (job.fields().fields("retry").peek("retry").strip().equals("0")) {
      job.fields().skip("retry");
    }
    if (timeout.compareTo(RUN_DEFAULT) > 0) {
      job.draft().head().maxDuration(DurationText.write(timeout));
    }
  }

  Optional<String> ofJob() {
    return timeout.isZero() ? Optional.empty() : Optional.of(DurationText.write(timeout));
  }

  /** Empty if the default of a script is not shorter than the job's timeout. */
  Optional<String> ofScript() {
    return ofJob().filter(_ -> timeout.compareTo(SCRIPT_DEFAULT) > 0);
  }

  /** Counts as carried over once a script has asked for it. */
  ScriptWrapper.Retry retry() {
    boolean nested = !job.fields().fields("retry").keys().isEmpty();
    JobFields fields = nested ? job.fields().fields("retry") : job.fields();
    if (!fields.peek("retry").strip().matches("[1-9][0-9]{0,3}")) {
      return ScriptWrapper.Retry.NEVER;
    }
    int times = Integer.parseInt(fields.text("retry").strip());
    job.notes().decide(job.draft().text("rundeck.todo.retry", times));
    return new ScriptWrapper.Retry(
        times, duration(fields, nested ? "delay" : "retryDelay").toSeconds());
  }

  /** Reads a number of seconds, or a text such as {@code 6h 30m}. Zero if it is neither. */
  static Duration duration(JobFields fields, String key) {
    String text = fields.peek(key).strip();
    if (text.length() > 40 || !AMOUNT.matcher(text).replaceAll("").isEmpty()) {
      return Duration.ZERO;
    }
    return Duration.ofSeconds(
        AMOUNT
            .matcher(fields.text(key))
            .results()
            .mapToLong(one -> Long.parseLong(one.group(1)) * SECONDS.getOrDefault(one.group(2), 1L))
            .sum());
  }
}
