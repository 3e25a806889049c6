package dev.tasuki.starter.alert.source;

import dev.tasuki.starter.alert.sender.PostedJson;
import java.time.Instant;
import java.util.List;

/** An anomaly of Cost Anomaly Detection, as an event's detail or as a message of SNS. */
final class CostAnomalies {
  static final String SOURCE = "aws.ce";
  static final String TYPE = "Anomaly Detected";

  private CostAnomalies() {}

  /** It is sent again while it grows, and stays one failure. */
  static AlertBuilder alert(PostedJson anomaly, String account, String region, Instant sent) {
    String what = anomaly.text("/dimensionValue", "/dimensionalValue", "/monitorName");
    String dollars = anomaly.text("/impact/totalImpact");
    return new AlertBuilder("eventbridge", TYPE, anomaly.required("/anomalyId"), sent)
        .oneEpisode()
        .atAws(
            account,
            region,
            anomaly.has("/monitorArn") ? List.of(anomaly.text("/monitorArn")) : List.of())
        .label("source", SOURCE)
        .annotation("summary", dollars.isEmpty() ? what : (what + " +" + dollars + " USD").strip())
        .link(anomaly.text("/anomalyDetailsLink"))
        .detail(anomaly);
  }
}
