package dev.tasuki.runbook.trigger;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.runbook.definition.Trigger;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * A kind of failure, under one word for all sources: an entry of {@code failures.yaml}.
 *
 * @param word the value of {@code alert.failure}
 * @param examples names of alerts, and metrics as {@code NAMESPACE/NAME}
 */
public record AlertFailure(
    String word, String means, About about, Pattern name, Pattern metric, List<String> examples) {
  /** The label by which a rule says itself which failure it reports. */
  public static final String LABEL = "tasuki_failure";

  private static final String NOTHING = "(?!)";
  private static final int LONGEST = 1_000;

  /**
   * The sources whose alert names are matched. Other sources send names unrelated to Kubernetes, or
   * no labels that identify an object.
   */
  private static final Set<String> NAMED_BY_RULES =
      Set.of("alertmanager", "grafana", "datadog", "generic");

  private static final Pattern KUBERNETES =
      Pattern.compile("^(?:(?:kubernetes|k8s|eks)(?:monitor(?!ing))?){1,3}");
  private static final List<AlertFailure> ALL = read();

  /** Which labels name the object. */
  public enum About {
    POD,
    WORKLOAD,
    NODE,
    CLUSTER,
    APPLICATION,
    CERTIFICATE,
    AWS,
    MONITORING
  }

  public AlertFailure {
    examples = List.copyOf(examples);
  }

  public static List<AlertFailure> all() {
    return ALL;
  }

  /** By the labels as the source gives them, with the alert's name as {@code alertname}. */
  public static Optional<AlertFailure> of(String source, Map<String, String> labels) {
    if (AlertMeaning.of(source, labels) == AlertMeaning.NO_DATA) {
      return Optional.empty();
    }
    if (labels.containsKey(LABEL)) {
      return ALL.stream().filter(one -> one.word.equals(labels.get(LABEL))).findFirst();
    }
    boolean named = NAMED_BY_RULES.contains(source);
    String metric = metric(source, labels);
    String name = plainName(labels);
    return ALL.stream()
        .filter(one -> one.metric.matcher(metric).find())
        .findFirst()
        .or(() ->
            ALL.stream().filter(one -> named && one.name.matcher(name).lookingAt()).findFirst());
  }

  /** The examples of the failures that a trigger names. */
  public static List<String> examplesOf(Trigger trigger) {
    String when = trigger.when().text().replace('\'', '"');
    return ALL.stream()
        .filter(one -> when.contains("alert.failure") && when.contains('"' + one.word + '"'))
        .flatMap(one -> one.examples.stream())
        .toList();
  }

  /** The condition of a trigger, followed by those examples in quotes: a text to search in. */
  public static String withExamples(Trigger trigger) {
    return examplesOf(trigger).stream()
        .map(example -> " \"" + example + "\"")
        .reduce(trigger.when().text(), String::concat);
  }

  /** What was measured, in the form that the patterns match. */
  static String metric(String source, Map<String, String> labels) {
    return switch (source) {
      case "cloudwatch" ->
          plain(labels.getOrDefault("namespace", "") + labels.getOrDefault("metric", ""));
      case "datadog" -> plain(measured(labels.getOrDefault("query", "")) + reason(labels));
      default -> NAMED_BY_RULES.contains(source) ? plain(reason(labels)) : "";
    };
  }

  /**
   * The metrics of a query of Datadog, with those of its filters that describe a state. Others name
   * things: a pod called coredns is no metric of CoreDNS.
   */
  private static String measured(String query) {
    return cut(query)
        .replaceAll("![^,}]*", "")
        .replaceAll(
            "(?<=[{,])\\s*+(?!(?:\\w*(?:reason|phase|status|condition)|response_code|classification):)[^,}]*",
            "");
  }

  private static String reason(Map<String, String> labels) {
    String reason = plain(labels.getOrDefault("reason", ""));
    return reason.matches("oomkilled|imagepullbackoff|errimagepull|crashloopbackoff")
        ? "reason" + reason
        : "";
  }

  static String plainName(Map<String, String> labels) {
    return KUBERNETES.matcher(plain(labels.getOrDefault("alertname", ""))).replaceFirst("kube");
  }

  static String plain(String text) {
    return cut(text).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
  }

  private static String cut(String text) {
    return text.substring(0, Math.min(text.length(), LONGEST));
  }

  private static List<AlertFailure> read() {
    try (InputStream in =
        Objects.requireNonNull(AlertFailure.class.getResourceAsStream("failures.yaml"))) {
      Map<?, ?> table =
          (Map<?, ?>) new Load(LoadSettings.builder().build()).loadFromInputStream(in);
      return table.entrySet().stream()
          .map(row -> row(row.getKey().toString(), Json.mapper().valueToTree(row.getValue())))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static AlertFailure row(String word, JsonNode row) {
    return new AlertFailure(
        word,
        row.required("means").asText(),
        About.valueOf(row.path("about").asText("workload").toUpperCase(Locale.ROOT)),
        Pattern.compile(row.path("name").asText(NOTHING)),
        Pattern.compile(row.path("metric").asText(NOTHING)),
        row.required("examples").valueStream().map(JsonNode::asText).toList());
  }
}
