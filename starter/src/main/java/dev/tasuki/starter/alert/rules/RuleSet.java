package dev.tasuki.starter.alert.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Streams;
import dev.tasuki.values.yaml.YamlSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Collects alerting rules, detecting each text's format from its structure. */
public final class RuleSet {
  private static final int LONGEST = 32 * 1024 * 1024;

  private final Map<String, String> labels;
  private final Map<String, String> defaults;
  private final List<JsonNode> prometheus = new ArrayList<>();
  private final List<SamplePost> others = new ArrayList<>();

  /**
   * An empty set.
   *
   * @param labels that each alert has, unless its rule or series says otherwise
   * @param defaults the same, and a server's external labels come before them too
   */
  public RuleSet(Map<String, String> labels, Map<String, String> defaults) {
    this.labels = labels;
    this.defaults = defaults;
  }

  /** Says whether the text has rules. Throws what the YAML parser throws. */
  public boolean add(String text) {
    int before = prometheus.size() + others.size();
    List<String> lines = text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    if (lines.stream().allMatch(OtherRules.FINDING_TYPE.asMatchPredicate())) {
      for (String type : lines) {
        others.add(
            OtherRules.ofFinding(
                type,
                label("account", "123456789012"),
                label("region", "us-east-1"),
                label("cluster", "my-cluster")));
      }
    } else {
      documents(text).forEach(this::add);
    }
    return prometheus.size() + others.size() > before;
  }

  /**
   * Adds the rules of a server, with the labels that its series have.
   *
   * @param token a bearer token; empty for none
   * @throws java.io.UncheckedIOException if it does not answer as Prometheus does
   */
  public boolean addServer(HttpClient http, String url, String token) {
    PrometheusServer server = new PrometheusServer(http, url, token);
    List<SamplePost> posts =
        new PrometheusRules(rulesOf(server.rules()), server::series)
            .posts(external(server.externalLabels()));
    return others.addAll(posts);
  }

  public List<SamplePost> posts() {
    List<SamplePost> posts =
        new ArrayList<>(
            new PrometheusRules(prometheus, _ -> Optional.empty()).posts(external(Map.of())));
    posts.addAll(others);
    return posts;
  }

  public static String text(InputStream in) throws IOException {
    byte[] bytes = in.readNBytes(LONGEST + 1);
    if (bytes.length > LONGEST) {
      throw new IOException("> 32 MiB");
    }
    return new String(bytes, UTF_8).replaceFirst("^\uFEFF", "");
  }

  static List<JsonNode> documents(String text) {
    LoadSettings settings =
        YamlSettings.forLength(text.length())
            .setCodePointLimit(LONGEST)
            .setMaxAliasesForCollections(Integer.MAX_VALUE)
            .setAllowDuplicateKeys(true)
            .build();
    return Streams.stream(new Load(settings).loadAllFromString(text))
        .filter(Objects::nonNull)
        .map(YamlMerges::resolved)
        .toList();
  }

  private void add(JsonNode document) {
    prometheus.addAll(rulesOf(document));
    for (String list : List.of("MetricAlarms", "CompositeAlarms")) {
      document.path(list).forEach(alarm -> others.add(OtherRules.ofAlarm(alarm)));
    }
    // An entry without a priority only changes a rule of another file.
    if (document.has("rule")
        && document.has("priority")
        && document.path("enabled").asBoolean(true)) {
      others.add(OtherRules.ofFalco(document, label("cluster", "")));
    }
    if (document.path("kind").asText().equals("ConfigMap")) {
      document
          .path("data")
          .forEachEntry((_, file) -> {
            if (file.asText().lines().anyMatch(line -> line.matches("\"?groups\"?:.*|- rule:.*"))) {
              documents(file.asText()).forEach(this::add);
            }
          });
    } else if (document.isArray()) {
      document.forEach(this::add);
    } else {
      List.of("spec", "items", "data").stream()
          .filter(document::has)
          .map(document::path)
          .forEach(this::add);
    }
  }

  private static List<JsonNode> rulesOf(JsonNode document) {
    return document
        .path("groups")
        .valueStream()
        .flatMap(group -> group.path("rules").valueStream().map(rule -> withLabelsOf(group, rule)))
        .toList();
  }

  /** A rule's own labels come before those of its group. */
  private static JsonNode withLabelsOf(JsonNode group, JsonNode rule) {
    if (!(group.path("labels") instanceof ObjectNode shared && rule instanceof ObjectNode own)) {
      return rule;
    }
    ObjectNode labels = shared.deepCopy();
    rule.path("labels").forEachEntry(labels::set);
    return own.deepCopy().set("labels", labels);
  }

  private Map<String, String> external(Map<String, String> ofServer) {
    Map<String, String> all = new TreeMap<>(defaults);
    all.putAll(ofServer);
    all.putAll(labels);
    return all;
  }

  private String label(String name, String otherwise) {
    return external(Map.of()).getOrDefault(name, otherwise);
  }
}
