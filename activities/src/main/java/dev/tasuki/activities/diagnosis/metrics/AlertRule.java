package dev.tasuki.activities.diagnosis.metrics;

import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.catalogue.alert.QueryPrometheus;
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
 * @param aliases other objects whose series are its own, such as the Service of a workload
 */
public record AlertRule(
    PrometheusApi api,
    String alert,
    Instant fired,
    String namespace,
    String of,
    List<String> aliases) {
  private static final Logger LOG = LoggerFactory.getLogger(AlertRule.class);

  private static final int RULES = 3;
  private static final int STEPS = 39;
  private static final Duration BEFORE = Duration.ofMinutes(5);
  private static final Duration FURTHEST_BACK = Duration.ofMinutes(30);

  public AlertRule(PrometheusApi api, String alert, Instant fired, String namespace, String of) {
    this(api, alert, fired, namespace, of, List.of());
  }

  public AlertRule withAliases(List<String> objects) {
    return new AlertRule(api, alert, fired, namespace, of, List.copyOf(objects));
  }

  /**
   * Absent if Prometheus has no such rule, the rule did not hold for this object before the change,
   * or it is false only because its series are gone.
   */
  public Optional<MeasureRecovery.Output> compare(Instant since, Instant now) {
    List<MeasureRecovery.Output> results = new ArrayList<>();
    for (String expression : expressions()) {
      List<SystemAnswer> before = alerted(expression, since);
      if (before.isEmpty()) {
        before = alerted(expression, fired);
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
    List<SystemAnswer> holding = own(at(expression, now), before);
    boolean gone = holding.isEmpty();
    // An expression is false without data too, so its left side has to show a value.
    List<SystemAnswer> after =
        gone
            ? threshold
                .map(it -> successors(before, own(at(it.value(), now), before)))
                .orElse(List.of())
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
    return Optional.of(new MeasureRecovery.Output(gone, !gone, "alert", was, is, summary, series));
  }

  /**
   * New pods have series of their own, which must name the object. Otherwise, every series that
   * alerted must still have a value.
   */
  private List<SystemAnswer> successors(List<SystemAnswer> before, List<SystemAnswer> values) {
    Set<SortedMap<String, String>> alerted = labelsOf(before);
    List<SystemAnswer> same =
        values.stream().filter(one -> alerted.contains(one.texts("/metric"))).toList();
    if (labelsOf(same).equals(alerted)) {
      return same;
    }
    AlertSubject subject = subject();
    return values.stream().filter(one -> subject.isNamedBy(one.texts("/metric"))).toList();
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
    AlertSubject subject = subject();
    SortedMap<Long, Double> worst = new TreeMap<>();
    try {
      for (SystemAnswer series :
          api.over(threshold.value(), now.minus(step.multipliedBy(STEPS)), now, step)) {
        SortedMap<String, String> labels = series.texts("/metric");
        if (compared.contains(labels) || (subject.isNamedBy(labels) && isOwn(labels, subject))) {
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
            Text.of("recovery.alert-series", alert),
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

  private List<SystemAnswer> alerted(String expression, Instant time) {
    List<SystemAnswer> holding = at(expression, time);
    return own(holding, holding);
  }

  private List<SystemAnswer> at(String expression, Instant time) {
    AlertSubject subject = subject();
    return api.at(expression, time).stream()
        .filter(series -> Double.isFinite(PrometheusApi.number(series.at("/value"))))
        .filter(series -> isOwn(series.texts("/metric"), subject))
        .toList();
  }

  private List<SystemAnswer> own(List<SystemAnswer> series, List<SystemAnswer> alerted) {
    Predicate<Map<String, String>> hinted = subject().hintedBy(labelsOf(alerted));
    return series.stream().filter(one -> hinted.test(one.texts("/metric"))).toList();
  }

  private AlertSubject subject() {
    return new AlertSubject(
        namespace,
        of.isEmpty() ? List.of() : Stream.concat(Stream.of(of), aliases.stream()).toList());
  }

  private boolean isOwn(Map<String, String> labels, AlertSubject subject) {
    return subject.includes(labels)
        && api.labels().entrySet().stream()
            .allMatch(it -> labels.getOrDefault(it.getKey(), it.getValue()).equals(it.getValue()));
  }

  private static String worst(List<SystemAnswer> series, Optional<AlertThreshold> threshold) {
    return ShortText.of(
        Unit.COUNT.shown(
            series.stream()
                .mapToDouble(one -> PrometheusApi.number(one.at("/value")))
                .reduce((one, other) ->
                    threshold.map(it -> it.worse(one, other)).orElse(Math.max(one, other)))
                .orElseThrow()),
        32);
  }
}
