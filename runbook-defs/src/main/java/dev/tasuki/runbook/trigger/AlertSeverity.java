package dev.tasuki.runbook.trigger;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** How bad an alert is, on one scale for all sources. The most severe comes first. */
public enum AlertSeverity {
  CRITICAL,
  HIGH,
  MEDIUM,
  LOW,
  INFO;

  private static final List<String> LABELS = List.of("severity", "priority");

  /**
   * What a source's own word means, in any case and width, and with any separators; {@code MEDIUM}
   * for an unknown word or none.
   */
  public static AlertSeverity of(String word) {
    return switch (plain(word).replaceFirst("^(severity|priority|sev|p)(?=\\d$)", "p")) {
      case "critical",
          "crit",
          "emergency",
          "emerg",
          "alert",
          "fatal",
          "disaster",
          "page",
          "p0",
          "p1",
          "緊急",
          "重大",
          "致命的",
          "クリティカル" ->
          CRITICAL;
      case "high", "error", "major", "p2" -> HIGH;
      case "low", "notice", "minor", "p4" -> LOW;
      case "info", "informational", "debug", "none", "p5" -> INFO;
      default -> MEDIUM;
    };
  }

  /** By the label {@code severity}, else {@code priority}; their names may be in any case. */
  public static AlertSeverity ofLabels(Map<String, String> labels) {
    return LABELS.stream()
        .flatMap(name ->
            labels.entrySet().stream()
                .filter(
                    label -> label.getKey().equalsIgnoreCase(name) && !label.getValue().isEmpty())
                .map(label -> of(label.getValue()))
                .sorted())
        .findFirst()
        .orElse(MEDIUM);
  }

  private static String plain(String word) {
    return Normalizer.normalize(word, Normalizer.Form.NFKC)
        .toLowerCase(Locale.ROOT)
        .replaceAll("[^\\p{L}\\p{N}]", "");
  }

  /** As triggers see it. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
