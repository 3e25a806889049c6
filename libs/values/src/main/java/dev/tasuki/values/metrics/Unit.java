package dev.tasuki.values.metrics;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The unit of a signal. */
public enum Unit {
  /** Events in a second. */
  RATE,
  /** From 0 to 1. */
  SHARE,
  SECONDS,
  CORES,
  BYTES,
  COUNT;

  private static final double KIBI = 1024;

  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** To three digits, in the notation that Kubernetes and Prometheus use. */
  public String shown(double value) {
    return switch (this) {
      case RATE -> rounded(value) + "/s";
      case SHARE -> Math.round(Math.min(1, value) * 100) + "%";
      case SECONDS -> value < 1 ? rounded(value * 1000) + "ms" : rounded(value) + "s";
      case CORES -> Math.round(value * 1000) + "m";
      case BYTES -> bytes(value);
      case COUNT -> rounded(value);
    };
  }

  private static String bytes(double value) {
    double rest = value;
    for (String prefix : List.of("B", "Ki", "Mi", "Gi")) {
      if (rest < KIBI) {
        return rounded(rest) + prefix;
      }
      rest /= KIBI;
    }
    return rounded(rest) + "Ti";
  }

  private static String rounded(double value) {
    return BigDecimal.valueOf(value).round(new MathContext(3)).stripTrailingZeros().toPlainString();
  }

  /** An unknown word, as of a later release, stands for a plain number. */
  public static Unit of(String word) {
    return Stream.of(values()).filter(unit -> unit.word().equals(word)).findFirst().orElse(COUNT);
  }
}
