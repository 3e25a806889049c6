package dev.tasuki.activities.diagnosis.metrics;

import dev.tasuki.activities.outbound.SystemAnswer;
import dev.tasuki.catalogue.kubernetes.diagnosis.Bilingual;
import dev.tasuki.catalogue.kubernetes.diagnosis.MeasureRecovery;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.metrics.Unit;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Evaluates the expression of the alert that started a run. The expression is the one that
 * Prometheus has for the alert's name: what the alert itself says is never evaluated.
 *
 * @param alert its name
 * @param fired when it began, as far as that is known
 * @param of kind and name of what is repaired; empty for the whole namespace
 */
public record AlertRule(
    PrometheusApi api, String alert, Instant fired, String namespace, String of) {
  /** Such as {@code rate(errors[5m]) > 0.05}. */
  private static final Pattern THRESHOLD =
      Pattern.compile("(?s)(.+?)\\s*(?:>=|<=|==|!=|>|<)\\s*-?[0-9.]+(?:e[-+]?[0-9]+)?\\s*");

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
        compare(expression, before, now).ifPresent(results::add);
      }
    }
    return results.stream().min(Comparator.comparing(MeasureRecovery.Output::gone));
  }

  private Optional<MeasureRecovery.Output> compare(
      String expression, List<SystemAnswer> before, Instant now) {
    List<SystemAnswer> holding = own(expression, now);
    if (!holding.isEmpty()) {
      return Optional.of(result(false, highest(before), highest(holding)));
    }
    // An expression is false without data too, so its left side has to show a value.
    Matcher threshold = THRESHOLD.matcher(expression);
    List<SystemAnswer> values = threshold.matches() ? own(threshold.group(1), now) : List.of();
    Set<SortedMap<String, String>> alerted =
        before.stream().map(one -> one.texts("/metric")).collect(Collectors.toSet());
    List<SystemAnswer> same =
        values.stream().filter(one -> alerted.contains(one.texts("/metric"))).toList();
    // New pods have series of their own; where the object is not named, only the same series count.
    List<SystemAnswer> after = same.isEmpty() && !of.isEmpty() ? values : same;
    return after.isEmpty()
        ? Optional.empty()
        : Optional.of(result(true, highest(before), highest(after)));
  }

  private MeasureRecovery.Output result(boolean gone, String before, String after) {
    Text summary =
        gone
            ? Text.of("recovery.alert-gone", alert, before, after)
            : Text.of("recovery.alert-holds", alert, before, after);
    return new MeasureRecovery.Output(
        gone, !gone, "alert", before, after, Bilingual.of(summary), List.of());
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

  /** A rule is about many objects. */
  private List<SystemAnswer> own(String expression, Instant time) {
    String name = of.substring(of.indexOf('/') + 1);
    return api.at(expression, time).stream()
        .filter(
            series -> {
              Map<String, String> labels = series.texts("/metric");
              return Double.isFinite(PrometheusApi.number(series.at("/value")))
                  && fits(labels, NAMESPACE_LABELS, namespace::equals)
                  && fits(
                      labels,
                      OBJECT_LABELS,
                      value -> name.isEmpty() || value.equals(name) || value.startsWith(name + "-"))
                  && api.labels().entrySet().stream()
                      .allMatch(
                          label -> fits(labels, List.of(label.getKey()), label.getValue()::equals));
            })
        .toList();
  }

  /** It has none of these labels, or one of them has such a value. */
  private static boolean fits(
      Map<String, String> labels, List<String> names, Predicate<String> value) {
    List<String> values = names.stream().filter(labels::containsKey).map(labels::get).toList();
    return values.isEmpty() || values.stream().anyMatch(value);
  }

  private static String highest(List<SystemAnswer> series) {
    return ShortText.of(
        Unit.COUNT.shown(
            series.stream()
                .mapToDouble(one -> PrometheusApi.number(one.at("/value")))
                .max()
                .orElseThrow()),
        32);
  }
}
