package dev.tasuki.bench;

import java.util.Arrays;
import java.util.Collection;

/** Medians and spreads. */
public record Measurements(double median, double least, double most) {
  public static Measurements of(Collection<Double> values) {
    double[] sorted = values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
    return new Measurements(median(sorted), sorted[0], sorted[sorted.length - 1]);
  }

  static double medianOf(Collection<Long> values) {
    return median(
        Arrays.stream(values.toArray(Long[]::new)).mapToDouble(v -> v).sorted().toArray());
  }

  private static double median(double[] sorted) {
    int middle = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
  }

  /** Without decimals: median (least–most). */
  public String whole() {
    return "%,.0f (%,.0f–%,.0f)".formatted(median, least, most);
  }

  /** With two decimals: median (least–most). */
  public String text() {
    return "%.2f (%.2f–%.2f)".formatted(median, least, most);
  }
}
