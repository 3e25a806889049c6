package dev.tasuki.activities.diagnosis.metrics;

import dev.tasuki.activities.systems.monitoring.MetricLabels;
import dev.tasuki.diagnosis.metrics.MetricRow;
import dev.tasuki.diagnosis.metrics.MetricScope;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.Signal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the PromQL of one row of the table for the objects of a scope, and reads what the labels
 * of its series mean. The server adds the pods of a workload up, so that the number of series does
 * not grow with them.
 *
 * @param cluster the labels of the cluster's series
 */
record RowQuery(MetricRow row, MetricScope scope, Map<String, String> cluster) {
  private static final String NAME = "tasuki_name";

  private static final int BUSIEST = 3;

  /** Whether the scope has anything for this row. */
  boolean applies() {
    if (!scope.isOfSinglePods()) {
      return !scope.objectsOf(row).isEmpty();
    }
    return !row.labels().pod().isEmpty()
        && (row.signal() == Signal.LATENCY
            || (isOfNeighbours() && !row.labels().node().isEmpty() && !scope.nodes().isEmpty()));
  }

  private boolean isOfNeighbours() {
    return scope.isOfSinglePods() && row.signal() == Signal.CPU;
  }

  /** All the series that it may read. It has no names of workloads, and so stays short. */
  String input() {
    return row.needed().with(place());
  }

  private List<String> place() {
    List<String> matchers = new ArrayList<>(MetricLabels.matchers(cluster));
    if (row.signal().subject() == Signal.Subject.NODE || isOfNeighbours()) {
      matchers.add("%s=~\"%s\"".formatted(row.labels().node(), nodes()));
    } else {
      matchers.addAll(MetricLabels.matchers(Map.of(row.labels().namespace(), scope.namespace())));
    }
    return matchers;
  }

  private String nodes() {
    return anyOf(Stream.concat(scope.nodes().keySet().stream(), scope.nodes().values().stream()))
        + "(?::[0-9]+)?";
  }

  /** With rates over this window. */
  String expression(long window) {
    String series = grouped(row.series(), window);
    if (row.series().form() == MetricRow.Form.HISTOGRAM) {
      return "histogram_quantile(0.9, %s)".formatted(series);
    }
    if (row.divisor().isEmpty()) {
      return isOfNeighbours()
          ? "topk by (%s) (%d, %s)".formatted(row.labels().node(), BUSIEST, series)
          : series;
    }
    String whole = grouped(row.divisor().get(), window);
    return row.isShareOfDivisor()
        ? "(%s or 0 * %s) / %s".formatted(series, whole, whole)
        : series + " / " + whole;
  }

  private String grouped(MetricRow.Term term, long window) {
    String label =
        scope.isOfSinglePods() ? row.labels().pod() : row.labels().ofObject(row.signal());
    List<String> matchers = place();
    if (row.signal().subject() != Signal.Subject.NODE) {
      matchers.add("%s=~\"%s\"".formatted(label, names(label)));
    }
    String selected = term.selector().with(matchers);
    String values =
        term.form() == MetricRow.Form.GAUGE
            ? selected
            : "rate(%s[%ds])".formatted(selected, window);
    boolean adds =
        row.signal().isTotal()
            || row.divisor().isPresent()
            || term.form() == MetricRow.Form.HISTOGRAM
            || isOfNeighbours();
    Stream<String> by =
        Stream.of(
            NAME,
            partLabel(),
            isOfNeighbours() ? row.labels().namespace() : "",
            term.form() == MetricRow.Form.HISTOGRAM ? "le" : "");
    return "%s by (%s) (label_replace(%s, \"%s\", \"$1\", \"%s\", \"%s\"))"
        .formatted(
            adds ? "sum" : "max",
            by.filter(one -> !one.isEmpty()).collect(Collectors.joining(",")),
            values,
            NAME,
            label,
            names(label));
  }

  private String partLabel() {
    return isOfNeighbours() ? row.labels().node() : row.labels().ofPart(row.signal());
  }

  /**
   * A regular expression for the values of the label, whose first group is the name of the object.
   */
  private String names(String label) {
    if (scope.isOfSinglePods()) {
      return isOfNeighbours() ? "(.+)" : anyOf(scope.pods().stream());
    }
    if (row.signal().subject() == Signal.Subject.NODE) {
      return nodes();
    }
    return anyOf(scope.objectsOf(row).keySet().stream())
        + (label.equals(row.labels().pod()) ? MetricScope.POD_SUFFIX : "");
  }

  /** The longest first, since one name may begin with another. */
  private static String anyOf(Stream<String> names) {
    return names
        .filter(name -> name.matches("[-A-Za-z0-9.]+"))
        .distinct()
        .sorted(Comparator.comparingInt(String::length).reversed())
        .map(name -> name.replace(".", "[.]"))
        .collect(Collectors.joining("|", "(", ")"));
  }

  /** Absent if the labels name nothing that was asked for, or no value is a number. */
  Optional<Series> series(Map<String, String> labels, long window, SortedMap<Long, Double> points) {
    String name = labels.getOrDefault(NAME, "");
    String part = labels.getOrDefault(partLabel(), "");
    String namespace =
        row.signal().subject() == Signal.Subject.NODE
            ? ""
            : isOfNeighbours()
                ? labels.getOrDefault(row.labels().namespace(), "")
                : scope.namespace();
    String object = scope.isOfSinglePods() ? "Pod/" + name : scope.objectsOf(row).get(name);
    // Whoever writes a label chooses its value, and these are shown to users.
    if (object == null
        || name.length() > 253
        || namespace.length() > 63
        || part.length() > 253
        || !(name + namespace + part).matches("[-\\w.]+")) {
      return Optional.empty();
    }
    return Series.of(
        row,
        namespace,
        object,
        part,
        row.series().form() == MetricRow.Form.GAUGE ? 0 : window,
        points);
  }
}
