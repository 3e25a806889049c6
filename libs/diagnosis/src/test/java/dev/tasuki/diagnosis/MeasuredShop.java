package dev.tasuki.diagnosis;

import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.diagnosis.log.LogEvent;
import dev.tasuki.diagnosis.metrics.Series;
import dev.tasuki.diagnosis.metrics.Signal;
import dev.tasuki.diagnosis.snapshot.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A recording of the healthy shop, three hours on, with noisy series for its last half hour. Node
 * n1 has web, payments and postgres; n2 has api, cart, inventory and redis.
 */
final class MeasuredShop {
  static final int MINUTES = 30;
  private static final Snapshot RECORDED = Recordings.software("shop-healthy");
  static final Instant NOW =
      RECORDED.at().plus(Duration.ofHours(3)).truncatedTo(ChronoUnit.SECONDS);

  private final Random random;
  private final Map<String, Series> series = new HashMap<>();
  private Snapshot objects = RECORDED;

  MeasuredShop(long seed) {
    random = new Random(seed);
    Map.of("web", .06, "api", .04, "cart", .01, "inventory", .01, "payments", .02)
        .entrySet()
        .stream()
        .sorted(Map.Entry.comparingByKey())
        .forEach(one -> {
          with(Signal.LATENCY, one.getKey(), _ -> one.getValue());
          with(Signal.REQUESTS, one.getKey(), _ -> 10);
          with(Signal.ERRORS, one.getKey(), _ -> .002);
          with(Signal.THROTTLED, one.getKey(), _ -> .05);
        });
  }

  /** Values by the minutes before now. */
  static DoubleUnaryOperator step(double before, double minutesAgo, double after) {
    return ago -> ago > minutesAgo ? before : after;
  }

  /**
   * A bare name is that of a Deployment. Gauges of bytes get little noise, all else up to a
   * quarter.
   */
  MeasuredShop with(Signal signal, String name, DoubleUnaryOperator valueAt) {
    return with(
        signal, name, signal.subject() == Signal.Subject.CONTAINER ? container(name) : "", valueAt);
  }

  MeasuredShop with(Signal signal, String name, String part, DoubleUnaryOperator valueAt) {
    List<Long> times = new ArrayList<>();
    List<Double> values = new ArrayList<>();
    double noise =
        signal == Signal.MEMORY
                || signal == Signal.TIMED
                || signal.subject() == Signal.Subject.QUEUE
                || signal.subject() == Signal.Subject.CLAIM
            ? .002
            : .25;
    for (int seconds = MINUTES * 60; seconds >= 0; seconds -= 10) {
      double value = valueAt.applyAsDouble(seconds / 60.0) * (1 + noise * random.nextDouble(-1, 1));
      if (!Double.isNaN(value)) {
        times.add(NOW.getEpochSecond() - seconds);
        values.add(value);
      }
    }
    Series one =
        new Series(
            signal,
            "test",
            name.startsWith("Node/") ? "" : RECORDED.asked().namespace(),
            name.contains("/") ? name : "Deployment/" + name,
            part,
            20,
            times,
            values,
            Map.of());
    series.put(one.key(), one);
    return this;
  }

  /** A series of a workload's own histogram, with labels such as "route=/a,plan=free". */
  MeasuredShop timed(String name, String labels, DoubleUnaryOperator seconds) {
    return timed(
        name, labels, ago -> Double.isNaN(seconds.applyAsDouble(ago)) ? Double.NaN : 2, seconds);
  }

  MeasuredShop timed(
      String name, String labels, DoubleUnaryOperator rate, DoubleUnaryOperator seconds) {
    return with(Signal.TIMED, name, "work_seconds", rate)
        .with(
            Signal.TIME_SPENT,
            name,
            "work_seconds",
            ago -> rate.applyAsDouble(ago) * seconds.applyAsDouble(ago))
        .labelling("work_seconds", labels);
  }

  /** Labels the series of this part that have no labels yet. */
  MeasuredShop labelling(String part, String labels) {
    Map<String, String> parsed =
        Stream.of(labels.split(",", -1))
            .map(label -> label.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
    for (Series one : List.copyOf(series.values())) {
      if (one.part().equals(part) && one.labels().isEmpty()) {
        series.remove(one.key());
        series.put(one.labelled(parsed).key(), one.labelled(parsed));
      }
    }
    return this;
  }

  MeasuredShop asking(String of) {
    objects =
        new Snapshot(
            objects.at(),
            new Diagnose.Input(objects.asked().namespace(), of, objects.asked().recent()),
            objects.objects(),
            objects.logs(),
            objects.answered(),
            objects.unread());
    return this;
  }

  /** Their latency has been this much for five minutes. */
  MeasuredShop slow(double seconds, String... names) {
    for (String name : names) {
      with(Signal.LATENCY, name, step(.02, 5, seconds));
    }
    return this;
  }

  MeasuredShop without(Signal signal) {
    series.values().removeIf(one -> one.signal() == signal);
    return this;
  }

  MeasuredShop setting(String id, String pointer, String json) {
    objects = Recordings.setting(objects, id, pointer, json);
    return this;
  }

  MeasuredShop adding(String kind, String name, String fields) {
    objects = Recordings.adding(objects, kind, name, fields.replace('\'', '"'));
    return this;
  }

  /** A new image, whose pod started then. */
  MeasuredShop released(String name, int minutesAgo) {
    String at = NOW.minusSeconds(60L * minutesAgo).toString();
    objects =
        Recordings.editing(
            objects,
            "ReplicaSet/" + name,
            set -> {
              set.withObject("/metadata")
                  .put("name", name + "-next")
                  .put("creationTimestamp", at)
                  .withObject("/annotations")
                  .put("deployment.kubernetes.io/revision", "9");
              set.withObject("/spec/template/spec/containers/0").put("image", name + ":next");
            });
    return setting(
            "Pod/" + name, "/status/containerStatuses/0/state/running/startedAt", "'" + at + "'")
        .setting("Pod/" + name, "/metadata/creationTimestamp", "'" + at + "'");
  }

  /** The only lines in the log of its pods. */
  MeasuredShop logging(String name, LogEvent... events) {
    Map<String, List<LogEvent>> logs = new HashMap<>(objects.logs());
    logs.replaceAll((key, lines) -> key.contains("/Pod/" + name) ? List.of(events) : lines);
    objects =
        new Snapshot(
            objects.at(),
            objects.asked(),
            objects.objects(),
            logs,
            objects.answered(),
            objects.unread());
    return this;
  }

  String pod(String name) {
    return objects.objects().stream()
        .filter(one -> one.id().startsWith("Pod/" + name))
        .findFirst()
        .orElseThrow()
        .name();
  }

  private String container(String name) {
    return objects.objects().stream()
        .filter(one -> one.id().equals("Deployment/" + name))
        .findFirst()
        .orElseThrow()
        .text("/spec/template/spec/containers/0/name");
  }

  Snapshot snapshot() {
    return new Snapshot(
        NOW,
        objects.asked(),
        objects.objects(),
        objects.logs(),
        objects.answered(),
        objects.unread(),
        List.copyOf(series.values()),
        List.of());
  }
}
