package dev.tasuki.runbook.trigger;

import java.util.Locale;
import java.util.Map;

/** Classifies an alert, since sources also mark alerts as critical that are not failures. */
public enum AlertMeaning {
  FAILURE,
  /** The rule could not be evaluated. The alert still has the rule's severity and summary. */
  NO_DATA,
  /** A sign of an attacker. */
  THREAT,
  /** Nothing has failed: a warning threshold, a vulnerability, a sample. */
  ADVISORY;

  /** By the labels as the source gives them, with the alert's name as {@code alertname}. */
  public static AlertMeaning of(String source, Map<String, String> labels) {
    return switch (source) {
      // Grafana may also send its alerts by way of an Alertmanager.
      case "alertmanager", "grafana" ->
          labels.getOrDefault("alertname", "").matches("Datasource(NoData|Error)")
              ? NO_DATA
              : FAILURE;
      case "datadog" ->
          switch (labels
              .getOrDefault("transition", "")
              .toLowerCase(Locale.ROOT)
              .replaceAll("^re-|\\s", "")) {
            case "nodata" -> NO_DATA;
            case "warn" -> ADVISORY;
            default -> FAILURE;
          };
      case "guardduty" -> "true".equals(labels.get("sample")) ? ADVISORY : THREAT;
      case "securityhub" ->
          !"true".equals(labels.get("sample"))
                  && labels
                      .getOrDefault("type", "")
                      .matches("(TTPs|Effects|Unusual Behaviors|Detection Finding).*")
              ? THREAT
              : ADVISORY;
      case "falco" -> THREAT;
      case "eventbridge" -> "aws.inspector2".equals(labels.get("source")) ? ADVISORY : FAILURE;
      default -> FAILURE;
    };
  }

  /** As triggers see it. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
