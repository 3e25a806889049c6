package dev.tasuki.activities.diagnosis.metrics;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.kubernetes.read.ObjectReads;
import dev.tasuki.diagnosis.metrics.MetricScope;
import dev.tasuki.diagnosis.metrics.MetricTable;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.Read;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the present CPU and memory use from the metrics API, where a cluster has one. It keeps no
 * history.
 */
record MetricsApiSource(KubernetesClient client) implements MetricSource {
  private static final int PODS = 3_000;
  private static final ResourceDefinitionContext POD_METRICS =
      new ResourceDefinitionContext.Builder()
          .withGroup("metrics.k8s.io")
          .withVersion("v1beta1")
          .withKind("PodMetrics")
          .withPlural("pods")
          .withNamespaced(true)
          .build();

  @Override
  public Found read(Read.Metrics read, MetricTable table, Instant now) {
    MetricScope scope = read.scope();
    List<JsonNode> pods;
    try {
      pods =
          new ObjectReads(client)
              .list(
                  POD_METRICS, new ObjectReads.Wanted(scope.namespace(), "", "", PODS), pod -> pod);
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
      return Found.NOTHING;
    }
    List<Series> series = new ArrayList<>();
    for (JsonNode pod : pods) {
      for (JsonNode container : ApiFields.list(pod.path("containers"))) {
        Optional<String> workload = scope.workloadOf(pod.at("/metadata/name").asText());
        for (Signal signal :
            workload.isPresent() ? List.of(Signal.CPU, Signal.MEMORY) : List.<Signal>of()) {
          if (container.path("usage").has(signal.word())) {
            series.add(
                new Series(
                    signal,
                    "metrics API",
                    scope.namespace(),
                    workload.get(),
                    container.path("name").asText(),
                    0,
                    List.of(now.getEpochSecond()),
                    List.of(
                        ApiFields.quantity(container.path("usage").path(signal.word()).asText())),
                    Map.of()));
          }
        }
      }
    }
    // Of the pods of a workload, the first is kept.
    series.sort(Comparator.comparingDouble(Series::last).reversed());
    return new Found(series, List.of());
  }
}
