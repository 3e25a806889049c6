package dev.tasuki.activities.systems.monitoring;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemClient;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.catalogue.alert.QueryDatadog.Input;
import dev.tasuki.catalogue.alert.QueryPrometheus.Output;
import dev.tasuki.catalogue.alert.QueryPrometheus.Sample;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads series from Datadog. Their tags become labels. */
public record QueryDatadogHandler(Systems systems) implements ReadingHandler<Input, Output> {
  @Override
  public Output read(Input input, Attempt attempt) {
    SystemClient client = systems.choose(input.system(), attempt, SystemKind.DATADOG);
    SystemAnswer answer = MonitoringApis.datadog(client, input.query(), input.range());
    // Datadog answers a wrong query with 200.
    if (answer.text("/status").equals("error")) {
      throw new RunbookException(
          RunbookError.TARGET_INVALID,
          Text.of("http.invalid", client.name(), answer.line("/error", 300)));
    }
    return MetricSeries.output(
        client.name(),
        answer.list("/series").stream().flatMap(series -> sample(series).stream()).toList(),
        List.of());
  }

  private static Optional<Sample> sample(SystemAnswer series) {
    Map<String, String> labels = new TreeMap<>();
    for (SystemAnswer tag : series.listOrEmpty("/tag_set")) {
      String[] parts = tag.text("").split(":", 2);
      labels.put(parts[0], parts.length == 2 ? parts[1] : "");
    }
    return MetricSeries.sample(labels, MetricSeries.points(series.list("/pointlist"), 1), true);
  }
}
