package dev.tasuki.catalogue.alert;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.SameAs;
import dev.tasuki.catalogue.TypeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * {@code prometheus.query}: an instant query, or with {@code range} one over time. {@code
 * TARGET_INVALID} where there are more than 100 series or 5,000 points.
 */
public final class QueryPrometheus {
  public static final ActionContract<Input, Output> CONTRACT =
      ActionContract.read("prometheus.query", Input.class, Output.class)
          .summary("Evaluates a PromQL expression.")
          .integration("Prometheus: GET /api/v1/query")
          .manual("promtool query instant $PROMETHEUS ${input.query}")
          .build();

  private QueryPrometheus() {}

  public record Input(
      @Describe(
              value =
                  "The expression. What a template puts into it is PromQL too: keep names in `labels`.",
              example = "max_over_time(container_memory_working_set_bytes[7d])")
          @Bounds(min = "1", max = "4000")
          String query,
      @Describe(
              value =
                  "Label matchers that are added to each selector of the expression, with their values quoted.",
              example = "{ namespace: shop, pod: api-7c9d8-x2x4z }")
          @Preset("{}")
          @Bounds(max = "20")
          Map<String, String> labels,
      @Describe(
              value = "Evaluate it over this time, until now; left out: only now.",
              example = "1h")
          @Bounds(min = "1s", max = "90d")
          Optional<Duration> range,
      @Describe(
              value = "Time between two points of a range; left out: so that there are at most 50.",
              example = "5m")
          @Bounds(min = "1s", max = "7d")
          Optional<Duration> step,
      @SameAs(AlertState.Input.class) String system) {
    public Input {
      labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    }
  }

  @TypeName("alert.QueryPrometheus.Output")
  public record Output(
      @Describe(value = "There is a value.", example = "true") boolean found,
      @Describe(value = "The value of the first series; 0 if there is none.", example = "0.97")
          double value,
      @Describe(value = "All series.", example = "[ { labels: { pod: api }, value: 0.97 } ]")
          @Bounds(max = "100")
          List<Sample> samples,
      @Describe(
              value = "What the system warns of, such as missing data.",
              example = "[ results truncated ]")
          @Bounds(max = "10")
          List<String> warnings) {
    public Output {
      samples = List.copyOf(samples);
      warnings = List.copyOf(warnings);
    }
  }

  /** One value of a series. */
  @TypeName("alert.QueryPrometheus.Point")
  public record Point(
      @Describe(value = "When.", example = "2026-11-22T08:00:00Z") Instant at,
      @Describe(value = "The value then.", example = "0.97") double value) {}

  /** One series. */
  @TypeName("alert.QueryPrometheus.Sample")
  public record Sample(
      @Describe(value = "Its labels.", example = "{ pod: api }") @Bounds(max = "50")
          Map<String, String> labels,
      @Describe(value = "Its value; of a range, the last.", example = "0.97") double value,
      @Describe(value = "Its lowest value.", example = "0.5") double min,
      @Describe(value = "Its highest value.", example = "0.99") double max,
      @Describe(value = "The mean of its values.", example = "0.8") double average,
      @Describe(
              value = "Its values over time, oldest first; empty for an instant.",
              example = "[ { value: 0.97 } ]")
          @Bounds(max = "5000")
          List<Point> points) {
    public Sample {
      points = List.copyOf(points);
      labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    }
  }
}
