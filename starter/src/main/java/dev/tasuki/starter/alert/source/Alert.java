package dev.tasuki.starter.alert.source;

import dev.tasuki.runbook.trigger.AlertFields;
import dev.tasuki.runbook.trigger.AlertPlace;
import dev.tasuki.runbook.trigger.AlertSeverity;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.altered.Alterations;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One alert, whatever its source.
 *
 * @param source who made it, however it travelled
 * @param identity the same as long as the same thing is unhealthy
 * @param episodes the first tells this time that it is unhealthy from other times; a run of any
 *     other is joined too. Empty if the source does not say which episode is over
 * @param since when this episode began; without episodes, when it ended
 * @param labels with its kind as {@code alertname}
 * @param link back to the source; empty if it gave none
 * @param detail the source's own fields
 * @param parts its metrics or entities, if it has more than its own labels can name
 * @param marks the texts that stand in it for something that Tasuki has masked
 */
public record Alert(
    String source,
    Status status,
    AlertSeverity severity,
    String identity,
    List<String> episodes,
    Instant since,
    AlertPlace place,
    SortedMap<String, String> labels,
    SortedMap<String, String> annotations,
    String link,
    Object detail,
    List<Part> parts,
    Set<String> marks) {
  private static final Set<String> OF_AWS =
      Set.of("cloudwatch", "guardduty", "securityhub", "health", "eventbridge", "sns");

  /** The alert status reported by the source. */
  public enum Status {
    FIRING,
    RESOLVED,
    /** Neither, such as a test message: no trigger is asked. */
    IGNORED
  }

  /**
   * One metric of an alarm, or one entity of an event. Triggers are asked about each.
   *
   * @param key a run that has it in a parameter is not that of other parts; may be empty
   */
  public record Part(String key, SortedMap<String, String> labels, AlertPlace place) {
    public Part {
      labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    }
  }

  public Alert {
    parts = List.copyOf(parts);
    marks = Set.copyOf(marks);
    episodes = List.copyOf(episodes);
    labels = Collections.unmodifiableSortedMap(new TreeMap<>(labels));
    annotations = Collections.unmodifiableSortedMap(new TreeMap<>(annotations));
  }

  public boolean fires() {
    return status == Status.FIRING;
  }

  public String name() {
    return Bounded.line(labels.getOrDefault("alertname", ""), 200);
  }

  /** For users: the annotation {@code summary}, otherwise {@code description}. */
  public String summary() {
    return Bounded.line(
        annotations.getOrDefault("summary", annotations.getOrDefault("description", "")), 500);
  }

  /** Whether AWS made it: then its identity is the same on every way that it takes. */
  public boolean ofAws() {
    return OF_AWS.contains(source);
  }

  /** Whether its source sends it again every few hours for as long as it fires. */
  public boolean repeats() {
    return source.equals("alertmanager") || source.equals("grafana");
  }

  /** The same at another place, whose cluster is also a label. */
  public Alert at(AlertPlace other) {
    SortedMap<String, String> more = new TreeMap<>(labels);
    if (!other.cluster().isEmpty()) {
      more.putIfAbsent("cluster", other.cluster());
    }
    return with(more, other, parts);
  }

  /** The alert once for each of its parts, with that part's labels; itself if it has none. */
  public List<Alert> views() {
    return parts.isEmpty()
        ? List.of(this)
        : parts.stream().map(part -> with(part.labels(), part.place(), List.of(part))).toList();
  }

  /** Of one of its {@link #views}: the key of its part, if a run's parameters name it. */
  public Optional<String> partIn(Map<String, Object> parameters) {
    return parts.stream()
        .map(Part::key)
        .filter(key -> !key.isEmpty())
        .filter(key ->
            parameters.values().stream().anyMatch(value -> String.valueOf(value).contains(key)))
        .findFirst();
  }

  private Alert with(SortedMap<String, String> named, AlertPlace at, List<Part> only) {
    return new Alert(
        source,
        status,
        severity,
        identity,
        episodes,
        since,
        at,
        named,
        annotations,
        link,
        detail,
        only,
        marks);
  }

  /** What triggers see as {@code alert}. A resolved one is shown as it fired, to find its runs. */
  public SortedMap<String, Object> asSeenByTriggers() {
    SortedMap<String, Object> tree = AlertFields.of(source, labels, annotations, place);
    tree.put("severity", severity.word());
    tree.put("startsAt", since.toString());
    tree.put("identity", identity);
    tree.put("fingerprint", identity);
    tree.put("name", name());
    tree.put("link", link);
    tree.put("detail", detail);
    return tree;
  }

  /** Finds the masked and shortened fields in what triggers see. */
  public Alterations alterationsIn(SortedMap<String, Object> seen) {
    AlterationLog log = new AlterationLog();
    var _ = log.during(() -> marks.stream().map(AlterationLog::masked).toList());
    // The name and the title are shortened only when they are asked for.
    var _ = log.during(this::asSeenByTriggers);
    return log.in(seen).from(Alteration.ALERT);
  }
}
