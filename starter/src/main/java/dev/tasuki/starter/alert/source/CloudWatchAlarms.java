package dev.tasuki.starter.alert.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.configuration.targets.AwsPartitions;
import dev.tasuki.runbook.trigger.AlertObject;
import dev.tasuki.runbook.trigger.AlertSeverity;
import dev.tasuki.starter.alert.sender.PostedJson;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.message.Text;
import java.net.URLEncoder;
import java.text.Normalizer;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A CloudWatch alarm. By SNS and by EventBridge it has the same identity, episode and labels. */
final class CloudWatchAlarms {
  private static final Pattern SEVERITY_IN_NAME =
      Pattern.compile(
          "(?i)(?<![a-z0-9])(?<!\\bnon[-_ ]|_non[-_ ])(critical|warning|info|p[0-5]|sev[-_ ]?[0-5])(?![a-z0-9])");
  private static final Pattern WORD_IN_CAMEL_CASE = Pattern.compile("(?<=[a-z0-9])(?=[A-Z][a-z])");

  private CloudWatchAlarms() {}

  /** The message of an alarm action. Old ones have no ARN: their region is the topic's. */
  static AlertBuilder ofMessage(PostedJson alarm, String regionOfTopic) {
    String name = alarm.required("/AlarmName");
    String arn =
        alarm.has("/AlarmArn")
            ? alarm.text("/AlarmArn")
            : "arn:%s:cloudwatch:%s:%s:alarm:%s"
                .formatted(
                    AwsPartitions.of(regionOfTopic),
                    regionOfTopic,
                    alarm.required("/AWSAccountId"),
                    name);
    Alarm read =
        new Alarm(
            name,
            arn,
            alarm.text("/AlarmContributorId"),
            alarm.fields("/AlarmContributorAttributes"),
            alarm.time("/StateChangeTime"),
            alarm.at("/NewStateValue"),
            alarm.at("/AlarmTags"));
    return alert(read, AlarmMetric.ofMessage(alarm.at("/Trigger")))
        .annotation("summary", alarm.text("/NewStateReason"))
        .annotation("description", alarm.text("/AlarmDescription"))
        .detail(alarm);
  }

  static AlertBuilder ofEvent(PostedJson event) {
    PostedJson alarm = event.at("/detail");
    Alarm read =
        new Alarm(
            alarm.required("/alarmName"),
            event.required("/resources/0"),
            alarm.text("/alarmContributor/id"),
            alarm.fields("/alarmContributor/attributes"),
            alarm.time("/state/timestamp"),
            alarm.at("/state/value"),
            alarm.at("/alarmTags"));
    AlertBuilder alert = alert(read, AlarmMetric.ofEvent(alarm.items("/configuration/metrics")));
    boolean silent = alarm.has("/state/actionsSuppressedBy") || alarm.has("/muteDetail/mutedByArn");
    if (silent && alarm.text("/state/value").equals("ALARM")) {
      alert.status(Alert.Status.IGNORED);
    }
    return alert
        .annotation("summary", alarm.text("/state/reason"))
        .annotation("description", alarm.text("/configuration/description"))
        .detail(alarm);
  }

  /**
   * What the message and the event both say.
   *
   * @param contributor one series of an alarm that watches many; else empty
   * @param attributes the dimensions of that series
   */
  private record Alarm(
      String name,
      String arn,
      String contributor,
      Map<String, String> attributes,
      Instant changed,
      PostedJson state,
      PostedJson tags) {}

  /** It has the labels of its first metric. With several metrics, each is a part. */
  private static AlertBuilder alert(Alarm alarm, List<AlarmMetric> metrics) {
    AlarmMetric first = metrics.isEmpty() ? AlarmMetric.NONE : metrics.getFirst();
    AlertBuilder alert = alert(alarm, first);
    if (metrics.size() > 1) {
      metrics.forEach(metric -> alert.part(metric.unlike(first), alert(alarm, metric)));
    }
    return alert;
  }

  private static AlertBuilder alert(Alarm alarm, AlarmMetric metric) {
    String name = alarm.name();
    String arn = alarm.arn();
    ResourceName parts =
        ResourceName.parse(arn)
            .orElseThrow(
                () -> PostedJson.unreadable(Text.of("alarm.invalid-arn", Bounded.line(arn, 100))));
    String account = metric.account().isEmpty() ? parts.account() : metric.account();
    String identity = alarm.contributor().isEmpty() ? arn : arn + "#" + alarm.contributor();
    SortedMap<String, String> dimensions = new TreeMap<>(metric.dimensions());
    dimensions.putAll(alarm.attributes());
    // A query over the accounts of an organization may group by account.
    account = dimensions.getOrDefault("AWS.AccountId", account);
    AlertBuilder alert =
        new AlertBuilder("cloudwatch", name, identity, alarm.changed())
            .atAws(account, parts.region(), List.of(arn))
            .label("source", "aws.cloudwatch")
            .label(
                AlertObject.ALARM_ACCOUNT, account.equals(parts.account()) ? "" : parts.account());
    metric(alert, metric.namespace(), metric.name(), dimensions);
    tag(alert, name, alarm.tags());
    if (arn.startsWith("arn:aws:")) {
      alert.link(
          "https://console.aws.amazon.com/cloudwatch/home?region=%s#alarmsV2:alarm/%s"
              .formatted(URLEncoder.encode(parts.region(), UTF_8), URLEncoder.encode(name, UTF_8)));
    }
    return switch (alarm.state().text("")) {
      case "ALARM" -> alert;
      case "OK" -> alert.resolvedWithoutEpisode();
      case "INSUFFICIENT_DATA" -> alert.status(Alert.Status.IGNORED);
      default -> throw alarm.state().unexpected("", "ALARM|OK|INSUFFICIENT_DATA");
    };
  }

  private static void metric(
      AlertBuilder alert, String namespace, String name, Map<String, String> dimensions) {
    alert.label("namespace", namespace).label("metric", name).labels(dimensions);
    // ECS and others have clusters too.
    if (namespace.equals("AWS/EKS") || namespace.startsWith("ContainerInsights")) {
      alert.label("cluster", dimensions.getOrDefault("ClusterName", ""));
    }
  }

  /** An alarm has no severity but in a tag or in its name. */
  private static void tag(AlertBuilder alert, String name, PostedJson tags) {
    SortedMap<String, String> all = tags.node().isObject() ? tags.fields("") : new TreeMap<>();
    tags.items("").forEach(tag -> all.put(tag.text("/Key", "/key"), tag.text("/Value", "/value")));
    boolean said = all.keySet().stream().anyMatch("severity"::equalsIgnoreCase);
    alert.labels(all).label("severity", said ? all.getOrDefault("Severity", "") : severityIn(name));
  }

  /** The most severe word of a name; empty if it has none. */
  private static String severityIn(String name) {
    String words =
        WORD_IN_CAMEL_CASE
            .matcher(Normalizer.normalize(name, Normalizer.Form.NFKC))
            .replaceAll(" ");
    return SEVERITY_IN_NAME
        .matcher(words)
        .results()
        .map(MatchResult::group)
        .min(Comparator.comparing(AlertSeverity::of))
        .orElse("");
  }
}
