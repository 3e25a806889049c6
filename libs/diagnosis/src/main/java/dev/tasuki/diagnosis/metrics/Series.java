package dev.tasuki.diagnosis.metrics;

import dev.tasuki.values.message.Text;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The values of one signal of one object. A time without a value is left out: it is unknown, and
 * not 0.
 *
 * @param source the program whose series it comes from
 * @param namespace empty for a node
 * @param object kind and name
 * @param part the container, the caller or the queue; for the CPU of a single pod, its node; else
 *     empty
 * @param window the seconds over which each value is an average; 0 for a gauge
 * @param times in seconds since the epoch, the oldest first
 * @param labels those of a workload's own histogram, whose name is the part; or a queue's {@link
 *     #GROUP}
 */
public record Series(
    Signal signal,
    String source,
    String namespace,
    String object,
    String part,
    long window,
    List<Long> times,
    List<Double> values,
    Map<String, String> labels) {
  /** The label for the consumer group of a queue. */
  public static final String GROUP = "group";

  private static final MathContext KEPT = new MathContext(6);

  public Series {
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels == null ? Map.of() : labels));
    times = List.copyOf(times);
    values = List.copyOf(values);
    if (times.isEmpty()
        || times.size() != values.size()
        || !values.stream().allMatch(Double::isFinite)) {
      throw new IllegalArgumentException("a series needs one number for each of its times");
    }
  }

  /** Absent if none of the values is a number. */
  public static Optional<Series> of(
      MetricRow row,
      String namespace,
      String object,
      String part,
      long window,
      SortedMap<Long, Double> points) {
    List<Long> times = new ArrayList<>();
    List<Double> values = new ArrayList<>();
    points.forEach((time, value) -> {
      double scaled = value * row.scale();
      if (Double.isFinite(scaled)) {
        times.add(time);
        values.add(rounded(scaled));
      }
    });
    return times.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Series(
                row.signal(),
                row.source(),
                namespace,
                object,
                part,
                window,
                times,
                values,
                Map.of()));
  }

  /** To the digits that a snapshot keeps. */
  public static double rounded(double value) {
    return new BigDecimal(value, KEPT).doubleValue();
  }

  /** Of two series with one key, only one is kept. */
  public String key() {
    return String.join("/", namespace, object, signal.word(), part)
        + (labels.isEmpty() ? "" : labels);
  }

  public Series labelled(Map<String, String> with) {
    return new Series(signal, source, namespace, object, part, window, times, values, with);
  }

  public Instant start() {
    return Instant.ofEpochSecond(times.getFirst());
  }

  public Instant end() {
    return Instant.ofEpochSecond(times.getLast());
  }

  public double last() {
    return values.getLast();
  }

  /** The values of this time, both ends included. */
  public List<Double> between(Instant from, Instant until) {
    int first = countBefore(from.getEpochSecond());
    return values.subList(first, Math.max(first, countBefore(until.getEpochSecond() + 1)));
  }

  private int countBefore(long time) {
    int found = Collections.binarySearch(times, time);
    return found < 0 ? -found - 1 : found;
  }

  public double median() {
    return median(start(), end()).orElseThrow();
  }

  /** Absent if it has no value in that time. */
  public OptionalDouble median(Instant from, Instant until) {
    double[] sorted =
        between(from, until).stream().mapToDouble(Double::doubleValue).sorted().toArray();
    return sorted.length == 0
        ? OptionalDouble.empty()
        : OptionalDouble.of(sorted[sorted.length / 2]);
  }

  public OptionalDouble medianDuring(Rise rise) {
    return median(rise.since(), rise.until());
  }

  /** As it was at that time; absent if it had not begun. */
  public Optional<Series> until(Instant time) {
    return slice(0, between(Instant.EPOCH, time).size());
  }

  /** Without its earlier values; absent if it had ended by then. */
  public Optional<Series> since(Instant time) {
    return slice(times.size() - between(time, end()).size(), times.size());
  }

  private Optional<Series> slice(int from, int to) {
    return from == to
        ? Optional.empty()
        : Optional.of(
            new Series(
                signal,
                source,
                namespace,
                object,
                part,
                window,
                times.subList(from, to),
                values.subList(from, to),
                labels));
  }

  public String shown(double value) {
    return signal.unit().shown(value);
  }

  public String shownLast() {
    return shown(last());
  }

  /** Says that it has this value. */
  public Text text(double value) {
    return Text.of("diagnosis.uses", title(), shown(value));
  }

  /** What a series of a workload's own histogram has timed. */
  public Text operation() {
    return Text.of(
        "diagnosis.operation", object, labels.isEmpty() ? part : HistogramLabels.shown(labels));
  }

  /** The queue that it measures. A broker may only give the total of all. */
  public Text queue() {
    if (part.isEmpty()) {
      return Text.of("diagnosis.queues-all", object);
    }
    return labels.containsKey(GROUP)
        ? Text.of("diagnosis.queue-of-group", part, labels.get(GROUP))
        : Text.of("diagnosis.queue-named", part);
  }

  /** Such as "the latency of Deployment/api". */
  public Text title() {
    if (signal.subject() == Signal.Subject.QUEUE) {
      return signal.of(queue());
    }
    if (signal == Signal.LATENCY && !part.isEmpty()) {
      return Text.of("signal.mean-latency", operation());
    }
    return signal.of(
        signal.subject() == Signal.Subject.CONTAINER && !object.startsWith("Pod/")
            ? Text.of("diagnosis.container", part, object)
            : object);
  }
}
