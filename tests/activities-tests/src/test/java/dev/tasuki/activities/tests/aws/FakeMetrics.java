package dev.tasuki.activities.tests.aws;

import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Entries for the fake AWS that answer {@code GetMetricData}. */
final class FakeMetrics {
  static final Instant NOW = Instant.parse("2026-11-22T09:00:00Z");

  private FakeMetrics() {}

  /**
   * Each series is the id of its query and values an hour apart, the latest first, as CloudWatch
   * orders them.
   */
  static String answer(String... series) {
    String results = Stream.of(series).map(FakeMetrics::result).collect(Collectors.joining(", "));
    return "answers: [{ operation: 'cloudwatch:GetMetricData', answer: { MetricDataResults: [%s] } }]"
        .formatted(results);
  }

  private static String result(String series) {
    List<String> words = List.of(series.split(" "));
    List<String> times =
        IntStream.range(0, words.size() - 1)
            .mapToObj(hours -> "'" + NOW.minusSeconds(60 + 3_600L * hours) + "'")
            .toList();
    return "{ Id: %s, StatusCode: Complete, Timestamps: %s, Values: %s }"
        .formatted(words.getFirst(), times, words.subList(1, words.size()));
  }
}
