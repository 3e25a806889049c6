package dev.tasuki.catalogue.kubernetes.diagnosis;

import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.TypeName;
import dev.tasuki.catalogue.alert.QueryPrometheus;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;

/** A series that a finding rests on, small enough to be stored with it and drawn later. */
@TypeName("kubernetes.Diagnose.Series")
public record KeptSeries(
    @Describe(
            value = "What is measured; `alert` for the expression of an alert.",
            example = "latency")
        @Bounds(max = "32")
        String signal,
    @Describe(
            value = "`rate`, `share`, `seconds`, `cores`, `bytes` or `count`.",
            example = "seconds")
        @Bounds(max = "16")
        String unit,
    @Describe(value = "Kind and name of what it belongs to.", example = "Deployment/api")
        @Bounds(max = "320")
        String object,
    @Describe(
            value = "The signal and the object in words.",
            example = "{ en: the latency of Deployment/api }")
        @BothLanguages
        Text title,
    @Describe(value = "When it began to change.", example = "2026-11-22T08:01:30Z") Instant since,
    @Describe(value = "Its value before that; for an alert, its threshold.", example = "0.025")
        double usual,
    @Describe(
            value = "Its values, the oldest first. A time without data is left out.",
            example = "[ { value: 0.97 } ]")
        @Bounds(max = "40")
        List<QueryPrometheus.Point> points) {
  /** The signal of an alert's own expression. */
  public static final String OF_AN_ALERT = "alert";

  public KeptSeries {
    points = List.copyOf(points);
  }
}
