package dev.tasuki.diagnosis.path;

import dev.tasuki.diagnosis.errors.ErrorTable;
import dev.tasuki.diagnosis.metrics.MetricTable;
import dev.tasuki.diagnosis.snapshot.ApiFields;
import dev.tasuki.diagnosis.snapshot.ApiObject;
import dev.tasuki.diagnosis.snapshot.Cluster;
import dev.tasuki.diagnosis.snapshot.Workload;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * What a team has written about its own logs and metrics: rows in ConfigMaps, and normal lines in
 * annotations.
 */
public final class TeamKnowledge {
  /** The label of a ConfigMap whose values are files of the error table. */
  public static final String ROWS = "tasuki.dev/errors";

  /** The label of a ConfigMap whose values are files of the table of signals. */
  public static final String SIGNALS = "tasuki.dev/signals";

  /** The annotation of a workload or namespace that has phrases, one a line. */
  public static final String NORMAL = "tasuki.dev/normal-lines";

  /** A file that cannot be used. */
  public record Mistake(ApiObject source, String file, Text why) {}

  private final Cluster cluster;
  private final Map<String, ErrorTable> tables = new HashMap<>();
  private final Map<String, MetricTable> signals = new HashMap<>();
  private final List<Mistake> mistakes = new ArrayList<>();

  public TeamKnowledge(Cluster cluster) {
    this.cluster = cluster;
    readFiles(
        ROWS,
        (map, yaml) -> tables.put(map.namespace(), table(map.namespace()).with(map.id(), yaml)));
    readFiles(
        SIGNALS, (map, yaml) -> signals.put(map.namespace(), signals(map.namespace()).with(yaml)));
  }

  private void readFiles(String label, BiConsumer<ApiObject, String> reader) {
    for (ApiObject map :
        cluster.all("ConfigMap").filter(one -> one.labels().containsKey(label)).toList()) {
      ApiFields.map(map.at("/data"))
          .forEach((file, yaml) -> {
            try {
              reader.accept(map, yaml);
            } catch (RunbookException e) {
              mistakes.add(new Mistake(map, file, e.text()));
            }
          });
    }
  }

  public MetricTable signals(String namespace) {
    return signals.containsKey(namespace) ? signals.get(namespace) : MetricTable.shipped();
  }

  public ErrorTable table(String namespace) {
    return tables.containsKey(namespace) ? tables.get(namespace) : ErrorTable.shipped();
  }

  ErrorTable table(Workload workload) {
    List<String> normal =
        Stream.concat(
                Stream.of(workload.resource()),
                cluster.find("Namespace", "", workload.namespace()).stream())
            .flatMap(object -> object.annotation(NORMAL).lines())
            .map(String::strip)
            .filter(line -> !line.isEmpty())
            .toList();
    return table(workload.namespace()).withNormal(normal);
  }

  public List<Mistake> mistakes() {
    return List.copyOf(mistakes);
  }
}
