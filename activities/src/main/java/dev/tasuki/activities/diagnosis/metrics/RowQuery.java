package dev.tasuki.activities.diagnosis.metrics;

import dev.tasuki.activities.systems.monitoring.MetricLabels;
import dev.tasuki.diagnosis.metrics.MetricRow;
import dev.tasuki.diagnosis.metrics.MetricScope;
import dev.tasuki.diagnosis.metrics.MetricSelector;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.snapshot.PodNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Writes the PromQL of one row of the table for the objects of a scope, and reads what the labels
 * of its series mean. The server adds the pods of a workload up, so that the number of series does
 * not grow with them.
 *
 * @param cluster the labels of the cluster's series
 * @param jobs those of the namespace, if the row finds its pods through {@link TargetInfo}
 */
record RowQuery(MetricRow row, MetricScope scope, Map<String, String> cluster, List<String> jobs) {
  private static final String NAME = "tasuki_name";
  private static final String HOST = "tasuki_host";

  /** The labels that tell the copies of a series apart if its target is scraped more than once. */
  static final String SCRAPE = "job,metrics_path,prometheus,prometheus_replica";

  /** These do so too, but a team's own metric may use them for something else. */
  private static final String USUALLY_SCRAPE = "service,endpoint,replica";

  private static final int BUSIEST = 3;
  private static final Pattern PLAIN_NAME = Pattern.compile("[-A-Za-z0-9.]+");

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
    return row.needed().with(isJoined() ? ofJobs() : place());
  }

  boolean isJoined() {
    return !row.labels().info().isEmpty();
  }

  /** The series that name the pods of the namespace, for a row that is joined with them. */
  String targets() {
    return targets(place());
  }

  private String targets(List<String> matchers) {
    return new MetricSelector(row.labels().info(), "").with(matchers);
  }

  RowQuery withJobs(List<String> found) {
    return new RowQuery(row, scope, cluster, found);
  }

  private List<String> ofJobs() {
    List<String> matchers = new ArrayList<>(MetricLabels.matchers(cluster));
    matchers.add(TargetInfo.matcher(jobs));
    matchers.add(row.labels().pod() + "=\"\"");
    return matchers;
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
    List<String> forms = names(label);
    String names = String.join("|", forms);
    List<String> matchers = place();
    if (row.signal().subject() != Signal.Subject.NODE) {
      matchers.add("%s=~\"%s\"".formatted(label, names));
    }
    String values =
        isJoined()
            ? TargetInfo.join(values(term, ofJobs(), window), targets(matchers), label)
            : values(term, matchers, window);
    // Only the group of the form that matches is not empty.
    String name =
        IntStream.rangeClosed(1, forms.size()).mapToObj(i -> "$" + i).collect(Collectors.joining());
    String named = relabelled(values, NAME, name, label, names);
    boolean adds =
        row.signal().isTotal()
            || row.divisor().isPresent()
            || term.form() == MetricRow.Form.HISTOGRAM
            || isOfNeighbours();
    String by =
        Stream.of(
                NAME,
                partLabel(),
                isOfNeighbours() ? row.labels().namespace() : "",
                term.form() == MetricRow.Form.HISTOGRAM ? "le" : "")
            .filter(one -> !one.isEmpty())
            .collect(Collectors.joining(","));
    return adds ? sumWithoutCopies(named, by, label) : "max by (%s) (%s)".formatted(by, named);
  }

  private static String values(MetricRow.Term term, List<String> matchers, long window) {
    return Stream.concat(Stream.of(term.selector()), term.or().stream())
        .map(selector -> selector.with(matchers))
        .map(one ->
            term.form() == MetricRow.Form.GAUGE ? one : "rate(%s[%ds])".formatted(one, window))
        .collect(Collectors.joining(" or "));
  }

  /**
   * Adds up what each scrape has of a pod, node or proxy, and takes one scrape for each of them.
   * The copies cannot be matched series by series, because each job adds labels of its own.
   */
  private String sumWithoutCopies(String values, String by, String label) {
    String origin = by;
    String series = values;
    if (label.equals(row.labels().pod())) {
      origin += "," + label;
    } else if (row.signal().subject() != Signal.Subject.NODE) {
      // Two jobs may reach one proxy at different ports.
      origin += "," + HOST;
      series = relabelled(values, HOST, "$1", "instance", "(.*?)(?::[0-9]+)?");
    }
    String scrape = row.shipped() ? SCRAPE + "," + USUALLY_SCRAPE : SCRAPE;
    return "sum by (%s) (max by (%s) (sum by (%s,%s) (%s)))"
        .formatted(by, origin, origin, scrape, series);
  }

  static String relabelled(String series, String label, String value, String from, String pattern) {
    return "label_replace(%s, \"%s\", \"%s\", \"%s\", \"%s\")"
        .formatted(series, label, value, from, pattern);
  }

  private String partLabel() {
    return isOfNeighbours() ? row.labels().node() : row.labels().ofPart(row.signal());
  }

  /** Regular expressions for the values of the label. The one group of each is an object's name. */
  private List<String> names(String label) {
    if (scope.isOfSinglePods()) {
      return List.of(isOfNeighbours() ? "(.+)" : anyOf(scope.pods().stream()));
    }
    if (row.signal().subject() == Signal.Subject.NODE) {
      return List.of(nodes());
    }
    if (!label.equals(row.labels().pod())) {
      return List.of(anyOf(scope.objectsOf(row).keySet().stream()));
    }
    return scope.objectsOf(row).values().stream()
        .map(PodNames::of)
        .collect(Collectors.groupingBy(PodNames::suffix, TreeMap::new, Collectors.toList()))
        .entrySet()
        .stream()
        .map(form -> anyOf(form.getValue().stream().map(PodNames::stem)) + form.getKey())
        .toList();
  }

  /** The longest first, since one name may begin with another. */
  static String anyOf(Stream<String> names) {
    return names
        .filter(PLAIN_NAME.asMatchPredicate())
        .distinct()
        .sorted(Comparator.comparingInt(String::length).reversed())
        .map(name -> name.replace(".", "[.]"))
        .collect(Collectors.joining("|", "(", ")"));
  }

  /**
   * Absent if the labels name nothing that was asked for, or no value is a number.
   *
   * @param objects what {@link MetricScope#objectsOf} gives for this row
   */
  Optional<Series> series(
      Map<String, String> objects,
      Map<String, String> labels,
      long window,
      SortedMap<Long, Double> points) {
    String name = labels.getOrDefault(NAME, "");
    String part = labels.getOrDefault(partLabel(), "");
    String namespace =
        row.signal().subject() == Signal.Subject.NODE
            ? ""
            : isOfNeighbours()
                ? labels.getOrDefault(row.labels().namespace(), "")
                : scope.namespace();
    String object = scope.isOfSinglePods() ? "Pod/" + name : objects.get(name);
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
