package dev.tasuki.starter.alert.source;

import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.configuration.targets.AwsPartitions;
import dev.tasuki.runbook.trigger.AlertPlace;
import dev.tasuki.runbook.trigger.AlertSeverity;
import dev.tasuki.starter.alert.sender.PostedJson;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.json.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Puts an alert together. It fires, and its episode is the time when it began, unless set
 * otherwise.
 */
final class AlertBuilder {
  private static final int LONGEST_IDENTITY = 200;

  private final String source;
  private final String identity;
  private final Instant since;
  private final SortedMap<String, String> labels = new TreeMap<>();
  private final SortedMap<String, String> annotations = new TreeMap<>();
  private final List<Alert.Part> parts = new ArrayList<>();
  private Alert.Status status = Alert.Status.FIRING;
  private List<String> episodes;
  private Optional<AlertPlace> atAws = Optional.empty();
  private String link = "";
  private Object detail = Map.of();
  private final Set<String> marks = new TreeSet<>();

  AlertBuilder(String source, String name, String identity, Instant since) {
    this.source = source;
    this.identity =
        Bounded.line(Masks.overField(identity), LONGEST_IDENTITY).equals(identity)
            ? identity
            : Json.digestOfText(identity);
    if (!this.identity.equals(identity)) {
      marks.add(this.identity);
    }
    this.since = since;
    this.episodes = List.of(since.toString());
    label("alertname", name);
  }

  AlertBuilder status(Alert.Status now) {
    status = now;
    return this;
  }

  /** For a source whose identity is never used again. */
  AlertBuilder oneEpisode() {
    return episode("");
  }

  AlertBuilder episode(String key) {
    episodes = List.of(key);
    return this;
  }

  /** It is over, and the source does not say when it began. */
  AlertBuilder resolvedWithoutEpisode() {
    episodes = List.of();
    return status(Alert.Status.RESOLVED);
  }

  /** Time is cut into windows. An event joins the run of its own, or of one next to it. */
  AlertBuilder window(Duration length) {
    long number = Math.floorDiv(since.getEpochSecond(), length.toSeconds());
    episodes = Stream.of(number, number - 1, number + 1).map(String::valueOf).toList();
    return this;
  }

  /** The first value of a label counts; an empty one is none. */
  AlertBuilder label(String name, String value) {
    if (!value.isEmpty()) {
      labels.putIfAbsent(name, masked(value));
    }
    return this;
  }

  AlertBuilder labels(Map<String, String> more) {
    more.forEach((name, value) -> labels.putIfAbsent(name, masked(value)));
    return this;
  }

  AlertBuilder annotation(String name, String value) {
    if (!value.isEmpty()) {
      annotations.putIfAbsent(name, masked(value));
    }
    return this;
  }

  AlertBuilder annotations(Map<String, String> more) {
    more.forEach((name, value) -> annotations.put(name, masked(value)));
    return this;
  }

  AlertBuilder link(String address) {
    link = noted(address, Masks.over(address));
    return this;
  }

  AlertBuilder detail(PostedJson fields) {
    detail = fields.value(this::masked);
    return this;
  }

  /** Where AWS says that it is. Otherwise labels say it. */
  AlertBuilder atAws(String account, String region, List<String> resources) {
    atAws = Optional.of(new AlertPlace(account, region, "", resources));
    return this;
  }

  /** Adds a part, with the labels and the place of another alert. */
  AlertBuilder part(String key, AlertBuilder other) {
    Alert built = other.build();
    Alert placed = built.at(built.place());
    parts.add(new Alert.Part(key, placed.labels(), placed.place()));
    marks.addAll(other.marks);
    return this;
  }

  Alert build() {
    PostedJson.checkCount(labels.size());
    String cluster =
        first(
            "cluster",
            "cluster_name",
            "kube_cluster_name",
            "k8s_cluster_name",
            "eks_cluster_name",
            "kubernetes_cluster",
            "eks_cluster-name",
            "cluster-name");
    AlertPlace place =
        atAws
            .map(at ->
                new AlertPlace(at.account(), at.region(), clusterArn(at, cluster), at.resources()))
            .orElseGet(() ->
                new AlertPlace(
                    first("account", "account_id", "aws_account", "aws_account_id"),
                    first("region", "aws_region"),
                    cluster,
                    List.of()));
    return new Alert(
        source,
        status,
        AlertSeverity.ofLabels(labels),
        identity,
        episodes,
        since,
        place,
        labels,
        annotations,
        link,
        detail,
        parts,
        marks);
  }

  private String masked(String value) {
    return noted(value, Masks.overField(value));
  }

  private String noted(String real, String shown) {
    if (!shown.equals(real)) {
      marks.add(Masks.MARK);
    }
    return shown;
  }

  /** A name alone could be taken for that of a cluster in another account. */
  private static String clusterArn(AlertPlace at, String name) {
    if (name.isEmpty()) {
      return at.resources().stream()
          .flatMap(resource -> ResourceName.parse(resource).stream())
          .flatMap(arn ->
              arn
                  .eksCluster()
                  .map(cluster -> eksArn(arn.account(), arn.region(), cluster))
                  .stream())
          .findFirst()
          .orElse("");
    }
    return name.startsWith("arn:") ? name : eksArn(at.account(), at.region(), name);
  }

  private static String eksArn(String account, String region, String name) {
    return "arn:%s:eks:%s:%s:cluster/%s".formatted(AwsPartitions.of(region), region, account, name);
  }

  private String first(String... names) {
    return Stream.of(names)
        .map(name -> labels.getOrDefault(name, ""))
        .filter(value -> !value.isEmpty())
        .findFirst()
        .orElse("");
  }
}
