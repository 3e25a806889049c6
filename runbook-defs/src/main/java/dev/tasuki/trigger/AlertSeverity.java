package dev.tasuki.trigger;

import java.util.Locale;

/** How bad an alert is, on one scale for all sources. The most severe comes first. */
public enum AlertSeverity {
  CRITICAL,
  HIGH,
  MEDIUM,
  LOW,
  INFO;

  /** What a source's own word means; {@code MEDIUM} for an unknown word or none. */
  public static AlertSeverity of(String word) {
    return switch (word.toLowerCase(Locale.ROOT)) {
      case "critical", "emergency", "alert", "fatal", "page", "p1", "sev1" -> CRITICAL;
      case "high", "error", "major", "p2", "sev2" -> HIGH;
      case "low", "notice", "minor", "p4", "sev4" -> LOW;
      case "info", "informational", "debug", "none", "p5", "sev5" -> INFO;
      default -> MEDIUM;
    };
  }

  /** As triggers see it. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
