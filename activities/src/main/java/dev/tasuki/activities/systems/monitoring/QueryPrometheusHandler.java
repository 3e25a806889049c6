package dev.tasuki.activities.systems.monitoring;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.SystemRequest;
import dev.tasuki.catalogue.alert.QueryPrometheus.Input;
import dev.tasuki.catalogue.alert.QueryPrometheus.Output;
import dev.tasuki.catalogue.alert.QueryPrometheus.Sample;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Evaluates PromQL, now or over a range. */
public record QueryPrometheusHandler(MonitoringApis apis) implements ReadingHandler<Input, Output> {
  private static final int USUAL_POINTS = 50;
  private static final int LONGEST_IN_URL = 2_000;
  private static final int SECONDS = 1_000;

  @Override
  public Output read(Input input, Attempt attempt) {
    SystemClient client = apis.systems().choose(input.system(), attempt, SystemKind.PROMETHEUS);
    SystemAnswer answer = request(client, input).read();
    Stream<Optional<Sample>> samples =
        switch (answer.text("/data/resultType")) {
          case "scalar" ->
              Stream.of(
                  MetricSeries.sample(
                      Map.of(),
                      MetricSeries.points(List.of(answer.at("/data/result")), SECONDS),
                      false));
          case "vector", "matrix" ->
              answer.list("/data/result").stream().map(series -> sample(client, series));
          default -> throw noNumbers(client);
        };
    return MetricSeries.output(
        client.name(),
        samples.flatMap(Optional::stream).toList(),
        answer.listOrEmpty("/warnings").stream()
            .limit(10)
            .map(warning -> warning.line("", 300))
            .toList());
  }

  private SystemRequest request(SystemClient client, Input input) {
    String query = PromqlSelectors.narrowed(input.query(), input.labels());
    // Otherwise Thanos returns partial results when a store is unavailable.
    Map<String, String> fields = new TreeMap<>(Map.of("query", query, "partial_response", "false"));
    if (input.range().isPresent()) {
      long range = input.range().get().toSeconds();
      long step =
          input.step().map(Duration::toSeconds).orElse(Math.ceilDiv(range, USUAL_POINTS - 1));
      long now = Instant.now().getEpochSecond();
      // Whole steps, so that the last point is the present one.
      fields.put("start", Long.toString(now - range / step * step));
      fields.put("end", Long.toString(now));
      fields.put("step", Long.toString(step));
    }
    String path = input.range().isPresent() ? "/api/v1/query_range" : "/api/v1/query";
    if (query.length() > LONGEST_IN_URL) {
      return apis.request(client, "POST", path).form(fields);
    }
    SystemRequest request = apis.request(client, "GET", path);
    fields.forEach(request::query);
    return request;
  }

  private static Optional<Sample> sample(SystemClient client, SystemAnswer series) {
    boolean overTime = series.has("/values");
    if (!overTime && !series.has("/value/1")) {
      throw noNumbers(client);
    }
    List<SystemAnswer> pairs = overTime ? series.list("/values") : List.of(series.at("/value"));
    return MetricSeries.sample(
        series.texts("/metric"), MetricSeries.points(pairs, SECONDS), overTime);
  }

  private static RunbookException noNumbers(SystemClient client) {
    return new RunbookException(RunbookError.TARGET_INVALID, Text.of("metric.text", client.name()));
  }
}
