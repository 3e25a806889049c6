package dev.tasuki.starter.source;

import dev.tasuki.starter.sender.AlertDelivery;
import dev.tasuki.starter.sender.PostedJson;

/** An event of EventBridge, unchanged. Alarms, findings and Health events are read as such. */
final class EventBridgeSource implements AlertSource {
  @Override
  public AlertBatch read(AlertDelivery post) {
    return AlertBatch.of(alert(post.json()));
  }

  /** Only AWS can put events whose source begins with {@code aws.}; anybody can choose a type. */
  static AlertBuilder alert(PostedJson event) {
    String source = event.required("/source");
    String type = event.required("/detail-type");
    if (source.equals("aws.cloudwatch") && type.equals("CloudWatch Alarm State Change")) {
      return CloudWatchAlarms.ofEvent(event);
    }
    if (source.equals(GuardDutySource.SOURCE) && type.equals("GuardDuty Finding")) {
      return GuardDutySource.alert(event);
    }
    if (source.equals(HealthSource.SOURCE) && type.startsWith("AWS Health")) {
      return HealthSource.alert(event);
    }
    PostedJson detail = event.at("/detail");
    // A cost anomaly is sent again, as a new event, while it grows.
    String anomaly = source.equals("aws.ce") ? detail.text("/anomalyId") : "";
    return new AlertBuilder(
            "eventbridge",
            type,
            anomaly.isEmpty() ? event.required("/id") : anomaly,
            event.time("/time"))
        .oneEpisode()
        .atAws(event.required("/account"), event.text("/region"), event.texts("/resources"))
        .label("source", source)
        .label("eventName", detail.text("/eventName"))
        .label("eventSource", detail.text("/eventSource"))
        .label("severity", detail.text("/severity"))
        .label(
            "cluster",
            source.equals("aws.eks") || !source.startsWith("aws.")
                ? detail.text("/clusterName")
                : "")
        .annotation(
            "summary",
            detail.text("/Message", "/message", "/title", "/eventName", "/configRuleName"))
        .link(detail.text("/anomalyDetailsLink"))
        .detail(detail);
  }

  /** The {@code detail} of an event that has to be of this source. */
  static PostedJson detailOf(String source, PostedJson event) {
    if (!event.text("/source").equals(source)) {
      throw event.unexpected("/source", source);
    }
    return event.at("/detail");
  }
}
