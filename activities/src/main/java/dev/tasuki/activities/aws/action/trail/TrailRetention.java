package dev.tasuki.activities.aws.action.trail;

import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The lifecycle rule that expires a day's logs or digests first.
 *
 * @param days after their delivery
 */
record TrailRetention(String rule, long days) {
  /** Empty if no rule expires them. */
  static Optional<TrailRetention> of(AwsAnswer lifecycle, TrailDay day) {
    return lifecycle.items("rules").stream()
        .filter(rule -> rule.text("status").equals("Enabled") && covers(rule, day))
        .flatMap(
            rule -> days(rule, day).map(days -> new TrailRetention(rule.text("id"), days)).stream())
        .min(Comparator.comparingLong(TrailRetention::days));
  }

  /** CloudTrail puts no tags on its files. */
  private static boolean covers(AwsAnswer rule, TrailDay day) {
    String prefix =
        rule.text("prefix") + rule.text("filter.prefix") + rule.text("filter.and.prefix");
    return rule.find("filter.tag").isEmpty()
        && rule.find("filter.and.tags").isEmpty()
        && Stream.of(day.logs(), day.digests())
            .anyMatch(folder -> folder.startsWith(prefix) || prefix.startsWith(folder));
  }

  private static Optional<Long> days(AwsAnswer rule, TrailDay day) {
    return Optional.of(rule.number("expiration.days"))
        .filter(days -> days > 0)
        .or(() ->
            rule.find("expiration.date")
                .map(date ->
                    Math.max(
                        0,
                        Duration.between(day.start(), Instant.parse(date.toString())).toDays())));
  }

  Text against(long required) {
    return days < required
        ? Text.of("digest.expires-early", rule, days, required)
        : Text.of("digest.expires", rule, days);
  }
}
