package dev.tasuki.activities.diagnosis.metrics;

import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.catalogue.alert.QueryPrometheus;
import dev.tasuki.catalogue.kubernetes.diagnosis.Bilingual;
import dev.tasuki.catalogue.kubernetes.diagnosis.KeptSeries;
import dev.tasuki.catalogue.kubernetes.diagnosis.MeasureRecovery;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.metrics.Unit;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Evaluates the expression of the alert that started a run. The expression is looked up in
 * Prometheus by alert name; text from the alert payload is never evaluated.
 *
 * @param alert the alert's name
 * @param fired when it began firing, as far as known
 * @param of kind and name of the object being fixed; empty for the whole namespace
 */
public record AlertRule(
    PrometheusApi api, String alert, Instant fired, String namespace, String of) {
  private static final Logger LOG = LoggerFactory.getLogger(AlertRule.class);

  private static final List<String> NAMESPACE_LABELS =
      List.of(
          "namespace",
          "exported_namespace",
          "destination_workload_namespace",
          "destination_service_namespace",
          "k8s_namespace_name");
  private static final List<String> OBJECT_LABELS =
      List.of(
          "pod",
          "deployment",
          "statefulset",
          "daemonset",
          "workload",
          "destination_workload",
          "destination_service_name",
          "service",
          "exported_service",
          "ingress",
          "app",
          "k8s_pod_name");
  private static final int RULES = 3;
  private static final int STEPS = 39;
  private static final Duration BEFORE = Duration.ofMinutes(5);
  private static final Duration FURTHEST_BACK = Duration.ofMinutes(30);

  /**
   * Absent if Prometheus has no such rule, the rule did not hold for this object before the change,
   * or it is false only because its series are gone.
   */
  public Optional<MeasureRecovery.Output> compare(Instant since, Instant now) {
    List<MeasureRecovery.Output> results = new ArrayList<>();
    for (String expression : expressions()) {
      List<SystemAnswer> before = own(expression, since);
      if (before.isEmpty()) {
        before = own(expression, fired);
      }
      if (!before.isEmpty()) {
        compare(expression, before, since, now).ifPresent(results::add);
      }
    }
    return results.stream().min(Comparator.comparing(MeasureRecovery.Output::gone));
  }

  private Optional<MeasureRecovery.Output> compare(
      String expression, List<SystemAnswer> before, Instant since, Instant now) {
    Optional<AlertThreshold> threshold = AlertThreshold.in(expression);
    List<SystemAnswer> holding = own(expression, now);
    boolean gone = holding.isEmpty();
    // An expression is false without data too, so its left side has to show a value.
    List<SystemAnswer> after =
        gone
            ? threshold.map(it -> successors(before, own(it.value(), now))).orElse(List.of())
            : holding;
    if (after.isEmpty()) {
      return Optional.empty();
    }
    String was = worst(before, threshold);
    String is = worst(after, threshold);
    Text summary =
        gone
            ? Text.of("recovery.alert-gone", alert, was, is)
            : Text.of("recovery.alert-holds", alert, was, is);
    Set<SortedMap<String, String>> compared =
        labelsOf(Stream.concat(before.stream(), after.stream()).toList());
    List<KeptSeries> series =
        threshold
            .filter(AlertThreshold::limitsTheValue)
            .flatMap(it -> course(it, compared, since, now))
            .stream()
            .toList();
    return Optional.of(
        new MeasureRecovery.Output(gone, !gone, "alert", was, is, Bilingual.of(summary), series));
  }

  /**
   * New pods have series of their own; where the object is not named, only the same series count.
   */
  private List<SystemAnswer> successors(List<SystemAnswer> before, List<SystemAnswer> values) {
    Set<SortedMap<String, String>> alerted = labelsOf(before);
    List<SystemAnswer> same =
        values.stream().filter(one -> alerted.contains(one.texts("/metric"))).toList();
    return same.isEmpty() && !of.isEmpty() ? values : same;
  }

  /** The worst value at each time, from before the alert until now. A verdict stands without it. */
  private Optional<KeptSeries> course(
      AlertThreshold threshold,
      Set<SortedMap<String, String>> compared,
      Instant since,
      Instant now) {
    Instant onset =
        Collections.max(
            List.of(Collections.min(List.of(fired, since)), since.minus(FURTHEST_BACK)));
    Duration step =
        Duration.ofSeconds(
            Math.max(
                1, Math.ceilDiv(Duration.between(onset.minus(BEFORE), now).toSeconds(), STEPS)));
    SortedMap<Long, Double> worst = new TreeMap<>();
    try {
      for (SystemAnswer series :
          api.over(threshold.value(), now.minus(step.multipliedBy(STEPS)), now, step)) {
        SortedMap<String, String> labels = series.texts("/metric");
        if (of.isEmpty() ? compared.contains(labels) : isOwn(labels)) {
          SortedMap<Long, Double> points = PrometheusApi.points(series);
          points.values().removeIf(value -> !Double.isFinite(value));
          points.forEach((time, value) -> worst.merge(time, value, threshold::worse));
        }
      }
    } catch (SystemFailure e) {
      LOG.info("the values of the alert over time could not be read: {}", e.getMessage());
      return Optional.empty();
    }
    // Some servers align the steps, which adds a point.
    List<QueryPrometheus.Point> points =
        worst.entrySet().stream()
            .skip(Math.max(0, worst.size() - STEPS - 1))
            .map(it -> new QueryPrometheus.Point(Instant.ofEpochSecond(it.getKey()), it.getValue()))
            .toList();
    return Optional.of(
        new KeptSeries(
            KeptSeries.OF_AN_ALERT,
            Unit.COUNT.word(),
            ShortText.of(of, 320),
            Bilingual.of(Text.of("recovery.alert-series", alert)),
            fired,
            threshold.limit(),
            points));
  }

  private static Set<SortedMap<String, String>> labelsOf(List<SystemAnswer> series) {
    return series.stream().map(one -> one.texts("/metric")).collect(Collectors.toSet());
  }

  /** One name often has a rule for each severity. */
  private List<String> expressions() {
    SystemAnswer answer =
        api.requests()
            .apply(
                "/api/v1/rules",
                Map.of("type", "alert", "rule_name[]", alert, "exclude_alerts", "true"));
    return answer.list("/data/groups").stream()
        .flatMap(group -> group.listOrEmpty("/rules").stream())
        .filter(rule -> rule.text("/name").equals(alert))
        .map(rule -> rule.text("/query"))
        .distinct()
        .limit(RULES)
        .toList();
  }

  private List<SystemAnswer> own(String expression, Instant time) {
    return api.at(expression, time).stream()
        .filter(
            series ->
                Double.isFinite(PrometheusApi.number(series.at("/value")))
                    && isOwn(series.texts("/metric")))
        .toList();
  }

  /** Whether the labels match the object being checked. One alert rule covers many objects. */
  private boolean isOwn(Map<String, String> labels) {
    String name = of.substring(of.indexOf('/') + 1);
    return fits(labels, NAMESPACE_LABELS, namespace::equals)
        && fits(
            labels,
            OBJECT_LABELS,
            value -> name.isEmpty() || value.equals(name) || value.startsWith(name + "-"))
        && api.labels().entrySet().stream()
            .allMatch(label -> fits(labels, List.of(label.getKey()), label.getValue()::equals));
  }

  /** Whether none of the named labels is present, or one of them has a matching value. */
  private static boolean fits(
      Map<String, String> labels, List<String> names, Predicate<String> value) {
    List<String> values = names.stream().filter(labels::containsKey).map(labels::get).toList();
    return values.isEmpty() || values.stream().anyMatch(value);
  }

  private static String worst(List<SystemAnswer> series, Optional<AlertThreshold> threshold) {
    return ShortText.of(
        Unit.COUNT.shown(
            series.stream()
                .mapToDouble(one -> PrometheusApi.number(one.at("/value")))
                .reduce(
                    (one, other) ->
                        threshold.map(it -> it.worse(one, other)).orElse(Math.max(one, other)))
                .orElseThrow()),
        32);
  }
}
