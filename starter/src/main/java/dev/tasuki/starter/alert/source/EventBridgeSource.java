package dev.tasuki.starter.alert.source;

import dev.tasuki.starter.alert.sender.AlertDelivery;
import dev.tasuki.starter.alert.sender.PostedJson;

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
    if (source.equals("aws.cloudwatch")
        && type.matches("CloudWatch Alarm (Contributor )?State Change")) {
      return CloudWatchAlarms.ofEvent(event);
    }
    if (source.equals(GuardDutySource.SOURCE) && type.equals("GuardDuty Finding")) {
      return GuardDutySource.alert(event);
    }
    if (source.equals(HealthSource.SOURCE) && type.startsWith("AWS Health")) {
      return HealthSource.alert(event);
    }
    PostedJson detail = event.at("/detail");
    if (source.equals(ConfigCompliance.SOURCE) && type.equals(ConfigCompliance.TYPE)) {
      return ConfigCompliance.alert(detail);
    }
    if (source.equals(CostAnomalies.SOURCE) && type.equals(CostAnomalies.TYPE)) {
      return CostAnomalies.alert(
          detail, event.required("/account"), event.text("/region"), event.time("/time"));
    }
    boolean eks = source.equals("aws.eks");
    // EKS marks the copies of one event by an id of its own.
    String id = eks && detail.has("/eventId") ? "/detail/eventId" : "/id";
    AlertBuilder alert =
        new AlertBuilder("eventbridge", type, event.required(id), event.time("/time"));
    if (source.equals("aws.inspector2") && type.equals("Inspector2 Finding")) {
      VulnerabilityLabels.addTo(alert, detail);
    } else if (source.equals(SecurityHubSource.SOURCE) && detail.has("/findings/0")) {
      VulnerabilityLabels.addTo(alert, detail.at("/findings/0"));
    }
    return alert
        .oneEpisode()
        .atAws(event.required("/account"), event.text("/region"), event.texts("/resources"))
        .label("source", source)
        .label("eventName", detail.text("/eventName"))
        .label("eventSource", detail.text("/eventSource"))
        .label("severity", detail.text("/severity"))
        .label("cluster", eks || !source.startsWith("aws.") ? detail.text("/clusterName") : "")
        .label("namespace", eks ? detail.text("/podNamespace") : "")
        .label("pod", eks ? detail.text("/podName") : "")
        .annotation(
            "summary",
            detail.text("/Message", "/message", "/title", "/eventName", "/evictErrorMessage"))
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
