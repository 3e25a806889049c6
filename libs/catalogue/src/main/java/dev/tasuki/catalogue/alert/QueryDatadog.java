package dev.tasuki.catalogue.alert;

import dev.tasuki.catalogue.ActionContract;
import dev.tasuki.catalogue.Bounds;
import dev.tasuki.catalogue.Describe;
import dev.tasuki.catalogue.Preset;
import dev.tasuki.catalogue.SameAs;
import java.time.Duration;

/** {@code datadog.query}: series of a metric, answered and bounded as {@link QueryPrometheus}. */
public final class QueryDatadog {
  public static final ActionContract<Input, QueryPrometheus.Output> CONTRACT =
      ActionContract.read("datadog.query", Input.class, QueryPrometheus.Output.class)
          .summary("Reads a metric from Datadog.")
          .integration("Datadog: timeseries_query")
          .manual("Look up ${input.query} in Datadog")
          .build();

  private QueryDatadog() {}

  public record Input(
      @Describe(
              value = "The metric query, as Datadog writes it.",
              example = "avg:system.load.1{env:prod}")
          @Bounds(min = "1", max = "4000")
          String query,
      @Describe(value = "Over this time, until now.", example = "1h")
          @Preset("5m")
          @Bounds(min = "1m", max = "90d")
          Duration range,
      @SameAs(AlertState.Input.class) String system) {}
}
