package dev.tasuki.starter.alert.rules;

import java.util.List;
import java.util.Locale;

/**
 * What a rule would send when it fires, with made-up names for its object.
 *
 * @param body empty if the rule cannot be read
 * @param problem why it cannot be read; else empty
 * @param assumed the metrics whose labels are not known
 */
public record SamplePost(
    String rule, Sender sender, String body, String problem, List<String> assumed) {
  /** The system that sends the sample alert. */
  public enum Sender {
    PROMETHEUS("alertmanager", List.of("alertmanager", "grafana")),
    CLOUDWATCH("sqs", List.of("sns", "sqs", "eventbridge")),
    GUARDDUTY("guardduty", List.of("guardduty", "eventbridge", "sns", "sqs")),
    FALCO("falco", List.of("falco"));

    private final String format;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> sources;

    Sender(String format, List<String> sources) {
      this.format = format;
      this.sources = sources;
    }

    /** The source that reads the body. */
    public String format() {
      return format;
    }

    /** Whether an integration of this source can receive its alerts. */
    public boolean reaches(String source) {
      return sources.contains(source);
    }
  }

  static final String TIME = "2026-01-01T00:00:00Z";

  public SamplePost {
    assumed = List.copyOf(assumed);
  }

  SamplePost(String rule, Sender sender, String body) {
    this(rule, sender, body, "", List.of());
  }

  /** A value that any parameter for a name takes. */
  static String valueOf(String label) {
    return "my-" + label.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
  }
}
