package dev.tasuki.sandbox.alert;

import dev.tasuki.sandbox.aws.FakeAws;
import java.util.List;
import java.util.stream.Stream;

/** Alerts of AWS, as EventBridge delivers them. */
final class AwsEvents {
  private AwsEvents() {}

  static void write(PostWriter post, String usualRegion) {
    String account = post.labels().getOrDefault("account", FakeAws.ACCOUNT);
    String region = post.labels().getOrDefault("region", usualRegion);
    post.put("/version", "0")
        .put("/id", post.id())
        .put("/account", account)
        .put("/region", region)
        .put("/time", post.since)
        .put("/detail", post.alert.detail());
    switch (post.alert.source()) {
      case "cloudwatch" ->
          alarm(
              post.put(
                  "/resources",
                  List.of(
                      "arn:aws:cloudwatch:%s:%s:alarm:%s"
                          .formatted(region, account, post.name()))));
      case "guardduty" ->
          finding(post.put("/detail/accountId", account).put("/detail/region", region));
      case "health" -> health(post);
      case "eventbridge" ->
          post.put("/detail-type", post.name())
              .label("/source", "source")
              .put("/source", "sandbox")
              .label("/detail/eventName", "eventName")
              .label("/detail/eventSource", "eventSource")
              .label("/detail/clusterName", "cluster");
      default ->
          throw new IllegalArgumentException(
              "the sandbox has no sender for the source " + post.alert.source());
    }
    post.put("/resources", post.alert.place().resources());
  }

  /** Labels that begin with a capital letter are dimensions, the others tags. */
  private static void alarm(PostWriter post) {
    String metric = "/detail/configuration/metrics/0/metricStat/metric/";
    post.put("/source", "aws.cloudwatch")
        .put("/detail-type", "CloudWatch Alarm State Change")
        .put("/detail/alarmName", post.name())
        .put("/detail/state/value", "ALARM")
        .put("/detail/state/reason", post.summary())
        .put("/detail/state/timestamp", post.since.toString().replace("Z", "+0000"))
        .label(metric + "namespace", "namespace")
        .label(metric + "name", "metric");
    post.labels()
        .forEach((name, value) -> {
          if (!List.of("alertname", "namespace", "metric", "account", "region").contains(name)) {
            post.put(
                (Character.isUpperCase(name.charAt(0))
                        ? metric + "dimensions/"
                        : "/detail/alarmTags/")
                    + name.replace("/", "~1"),
                value);
          }
        });
  }

  private static void finding(PostWriter post) {
    String resource = "/detail/resource/";
    String workload = resource + "kubernetesDetails/kubernetesWorkloadDetails/";
    int score =
        switch (post.alert.severity()) {
          case CRITICAL -> 9;
          case HIGH -> 8;
          case MEDIUM -> 5;
          case LOW, INFO -> 2;
        };
    post.put("/source", "aws.guardduty")
        .put("/detail-type", "GuardDuty Finding")
        .put("/detail/type", post.name())
        .label("/detail/id", "findingId")
        .put("/detail/id", post.id())
        .put("/detail/createdAt", post.since)
        .put("/detail/severity", score)
        .put("/detail/title", post.summary())
        .label("/detail/service/detectorId", "detectorId")
        .label(resource + "resourceType", "resourceType")
        .label(resource + "instanceDetails/instanceId", "instanceId")
        .label(resource + "s3BucketDetails/0/name", "bucket")
        .label(resource + "eksClusterDetails/name", "cluster")
        .label(workload + "namespace", "namespace")
        .label(workload + "name", "pod")
        .label(workload + "name", "workload")
        .put(workload + "type", post.labels().containsKey("pod") ? "pods" : "")
        .label(workload + "type", "workloadKind");
    Stream.of("accessKeyId", "userName", "userType")
        .forEach(name -> post.label(resource + "accessKeyDetails/" + name, name));
  }

  private static void health(PostWriter post) {
    post.put("/source", "aws.health")
        .put("/detail-type", "AWS Health Event")
        .put("/detail/eventTypeCode", post.name())
        .label("/detail/eventArn", "eventArn")
        .put("/detail/eventArn", "arn:aws:health:global::event/" + post.id())
        .label("/detail/service", "service")
        .label("/detail/eventTypeCategory", "category")
        .put("/detail/statusCode", "open")
        .label("/detail/affectedEntities/0/entityValue", "entity")
        .put("/detail/eventDescription/0/latestDescription", post.summary());
  }
}
