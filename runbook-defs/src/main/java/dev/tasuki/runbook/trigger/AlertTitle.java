package dev.tasuki.runbook.trigger;

import dev.tasuki.values.message.ShortText;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** One line that says what an alert is about, fit to be the title of an incident. */
public final class AlertTitle {
  private static final int LONGEST = 200;

  /** The sources whose summary gives measured values but does not say what was measured. */
  private static final Set<String> KNOWN_BY_NAME = Set.of("cloudwatch", "datadog");

  private AlertTitle() {}

  /** Never empty. */
  public static String of(
      String source, Map<String, String> labels, Map<String, String> annotations) {
    String name = labels.getOrDefault("alertname", "");
    if (AlertMeaning.of(source, labels) == AlertMeaning.NO_DATA) {
      String rule = labels.getOrDefault("rulename", name);
      String state = labels.getOrDefault("transition", name);
      return line(state.equals(rule) ? rule : state + ": " + rule);
    }
    String summary = KNOWN_BY_NAME.contains(source) ? "" : annotations.getOrDefault("summary", "");
    return Stream.of(summary.length() > LONGEST ? "" : summary, name)
        .map(AlertTitle::line)
        .filter(text -> !text.isEmpty())
        .findFirst()
        .orElse(source);
  }

  private static String line(String text) {
    return ShortText.of(text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Z}]+", " ").strip(), LONGEST);
  }
}
