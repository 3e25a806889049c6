package dev.tasuki.starter.alert.rules;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.values.json.Json;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes Alertmanager's post of alerting rules, as files or the API of a server give them. */
final class PrometheusRules {
  private static final Pattern TEMPLATE = Pattern.compile("\\{\\{[^}]*+}}");
  private static final Pattern LABEL = Pattern.compile("\\$labels\\.(\\w+)");

  private final List<JsonNode> rules;
  private final Function<String, Optional<RuleSeries>> scraped;
  private final Map<String, RuleSeries> recorded = new HashMap<>();
  private final Set<String> reading = new HashSet<>();

  /**
   * Rules that may use what others of them record.
   *
   * @param scraped what a server has of a metric
   */
  PrometheusRules(List<JsonNode> rules, Function<String, Optional<RuleSeries>> scraped) {
    this.rules = rules;
    this.scraped = scraped;
  }

  List<SamplePost> posts(Map<String, String> externalLabels) {
    return rules.stream()
        .filter(rule -> !name(rule, "alert", "alerting").isEmpty())
        .map(rule -> post(rule, externalLabels))
        .toList();
  }

  private SamplePost post(JsonNode rule, Map<String, String> externalLabels) {
    String name = name(rule, "alert", "alerting");
    RuleSeries series;
    try {
      series = series(rule);
    } catch (PromQlTokens.Unreadable e) {
      return new SamplePost(
          name, SamplePost.Sender.PROMETHEUS, "", String.valueOf(e.getMessage()), List.of());
    }
    Map<String, String> labels = new TreeMap<>(externalLabels);
    labels.putAll(series.labels());
    // A label that the rule's texts show is one that its author has seen.
    for (var shown : LABEL.matcher(rule.path("annotations").toString()).results().toList()) {
      if (!series.value(shown.group(1)).isEmpty()) {
        labels.put(shown.group(1), series.value(shown.group(1)));
      }
    }
    labels.put("alertname", name);
    Map<String, Object> alert =
        Map.of("status", "firing", "startsAt", SamplePost.TIME, "labels", labels);
    String body = Json.write(Map.of("version", "4", "alerts", List.of(alert)));
    return new SamplePost(name, SamplePost.Sender.PROMETHEUS, body, "", series.assumed());
  }

  private RuleSeries series(JsonNode rule) {
    RuleSeries given =
        PromQlLabels.of(rule.path(rule.has("expr") ? "expr" : "query").asText(), this::metric);
    RuleSeries result = given;
    for (Map.Entry<String, JsonNode> label : rule.path("labels").properties()) {
      String value =
          TEMPLATE
              .matcher(label.getValue().asText())
              .replaceAll(template -> {
                Matcher used = LABEL.matcher(template.group());
                return Matcher.quoteReplacement(
                    used.find() ? given.value(used.group(1)) : SamplePost.valueOf(label.getKey()));
              });
      result = result.with(label.getKey(), value);
    }
    return result;
  }

  private RuleSeries metric(String name, String job) {
    Optional<JsonNode> recording =
        rules.stream()
            .filter(rule -> !name.isEmpty() && name(rule, "record", "recording").equals(name))
            .findFirst();
    if (recording.isPresent() && !recorded.containsKey(name) && reading.add(name)) {
      try {
        recorded.put(name, series(recording.get()));
      } finally {
        reading.remove(name);
      }
    }
    // Each job has series of "up", so one of them says nothing of another.
    return Optional.ofNullable(recorded.get(name))
        .or(() ->
            name.isEmpty()
                ? Optional.empty()
                : scraped.apply(job.isEmpty() ? name : name + "{job=~" + Json.write(job) + "}"))
        .orElseGet(() -> StockMetrics.of(name, job));
  }

  private static String name(JsonNode rule, String key, String type) {
    return rule.path(rule.path("type").asText().equals(type) ? "name" : key).asText();
  }
}
