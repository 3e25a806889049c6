package dev.tasuki.starter.alert.source;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.configuration.targets.AwsPartitions;
import dev.tasuki.runbook.trigger.AlertSeverity;
import dev.tasuki.starter.alert.sender.PostedJson;
import dev.tasuki.starter.text.Bounded;
import java.net.URLEncoder;
import java.text.Normalizer;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
    AlertBuilder alert =
        alarm(name, arn, alarm.time("/StateChangeTime"), alarm.at("/NewStateValue"));
    PostedJson metric =
        firstWith(alarm.items("/Trigger/Metrics"), "/MetricStat/Metric")
            .orElse(alarm.at("/Trigger"));
    SortedMap<String, String> dimensions = new TreeMap<>();
    metric
        .items("/Dimensions")
        .forEach(one -> dimensions.put(one.text("/name", "/Name"), one.text("/value", "/Value")));
    metric(alert, metric.text("/Namespace"), metric.text("/MetricName"), dimensions);
    return tagged(alert, name, alarm.at("/AlarmTags"))
        .annotation("summary", alarm.text("/NewStateReason"))
        .annotation("description", alarm.text("/AlarmDescription"))
        .detail(alarm);
  }

  static AlertBuilder ofEvent(PostedJson event) {
    PostedJson alarm = event.at("/detail");
    String name = alarm.required("/alarmName");
    AlertBuilder alert =
        alarm(
            name,
            event.required("/resources/0"),
            alarm.time("/state/timestamp"),
            alarm.at("/state/value"));
    if (alarm.has("/state/actionsSuppressedBy") && alarm.text("/state/value").equals("ALARM")) {
      alert.status(Alert.Status.IGNORED);
    }
    firstWith(alarm.items("/configuration/metrics"), "/metricStat/metric")
        .ifPresent(
            metric ->
                metric(
                    alert,
                    metric.text("/namespace"),
                    metric.text("/name"),
                    metric.fields("/dimensions")));
    return tagged(alert, name, alarm.at("/alarmTags"))
        .annotation("summary", alarm.text("/state/reason"))
        .annotation("description", alarm.text("/configuration/description"))
        .detail(alarm);
  }

  private static AlertBuilder alarm(String name, String arn, Instant changed, PostedJson state) {
    ResourceName parts =
        ResourceName.parse(arn)
            .orElseThrow(
                () ->
                    PostedJson.unreadable(
                        "\"%s\" is not the ARN of an alarm".formatted(Bounded.line(arn, 100))));
    AlertBuilder alert =
        new AlertBuilder("cloudwatch", name, arn, changed)
            .atAws(parts.account(), parts.region(), List.of(arn))
            .label("source", "aws.cloudwatch");
    if (arn.startsWith("arn:aws:")) {
      alert.link(
          "https://console.aws.amazon.com/cloudwatch/home?region=%s#alarmsV2:alarm/%s"
              .formatted(URLEncoder.encode(parts.region(), UTF_8), URLEncoder.encode(name, UTF_8)));
    }
    return switch (state.text("")) {
      case "ALARM" -> alert;
      case "OK" -> alert.resolvedWithoutEpisode();
      case "INSUFFICIENT_DATA" -> alert.status(Alert.Status.IGNORED);
      default -> throw state.unexpected("", "ALARM|OK|INSUFFICIENT_DATA");
    };
  }

  private static Optional<PostedJson> firstWith(List<PostedJson> items, String pointer) {
    return items.stream()
        .filter(item -> item.has(pointer))
        .map(item -> item.at(pointer))
        .findFirst();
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
  private static AlertBuilder tagged(AlertBuilder alert, String name, PostedJson tags) {
    SortedMap<String, String> all = tags.node().isObject() ? tags.fields("") : new TreeMap<>();
    tags.items("").forEach(tag -> all.put(tag.text("/Key", "/key"), tag.text("/Value", "/value")));
    boolean said = all.keySet().stream().anyMatch("severity"::equalsIgnoreCase);
    return alert
        .labels(all)
        .label("severity", said ? all.getOrDefault("Severity", "") : severityIn(name));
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
