package dev.tasuki.activities.systems.monitoring;

import dev.tasuki.activities.outbound.OutsideText;
import dev.tasuki.values.altered.AlterationLog;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Labels of alerts and series, on their way to a system and back. */
public final class MetricLabels {
  private static final int MOST = 50;
  private static final int LONGEST = 512;

  private MetricLabels() {}

  /** Each as {@code name="value"}, which PromQL and Alertmanager read alike. */
  public static List<String> matchers(Map<String, String> labels) {
    return labels.entrySet().stream()
        .map(label -> matcher(label.getKey(), label.getValue()))
        .toList();
  }

  private static String matcher(String name, String value) {
    // Newer servers take any name in quotes, and older ones refuse it.
    return (name.matches("[A-Za-z_]\\w*") ? name : quoted(name)) + "=" + quoted(value);
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
  }

  static Map<String, String> bounded(Map<String, String> labels) {
    Map<String, String> kept = new TreeMap<>();
    labels.entrySet().stream()
        .limit(MOST)
        .forEach(label ->
            kept.put(
                OutsideText.line(label.getKey(), LONGEST),
                OutsideText.line(label.getValue(), LONGEST)));
    return AlterationLog.incompleteIf(labels.size() > MOST, kept);
  }
}
