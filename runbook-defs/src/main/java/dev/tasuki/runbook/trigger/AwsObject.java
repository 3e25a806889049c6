package dev.tasuki.runbook.trigger;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The AWS resource that an alert is about.
 *
 * @param id its name or id, as the service's API takes it
 */
record AwsObject(String type, String id) {
  private static final Set<String> OF_AWS =
      Set.of("cloudwatch", "guardduty", "securityhub", "health", "eventbridge");

  /** The resource types that can only mean AWS, even in a Prometheus label. */
  private static final Set<String> UNMISTAKABLE =
      Set.of("rds-cluster", "rds-instance", "elasticache");

  private static final Pattern NAMES_SOMETHING =
      Pattern.compile("[A-Z].*(Name|Id|ID|Identifier|Arn|ARN)");

  /**
   * How one type of resource is named.
   *
   * @param arn matches the service and resource of an ARN, and captures the id
   */
  private record Type(String word, List<String> dimensions, Pattern arn) {
    Type(String word, String dimensions, String service, String resource) {
      this(
          word,
          List.of(dimensions.split(",", -1)),
          Pattern.compile("arn:[^:]*:" + service + ":[^:]*:[^:]*:" + resource));
    }
  }

  private static final List<Type> TYPES =
      List.of(
          new Type("rds-cluster", "dbclusteridentifier", "rds", "cluster:(.+)"),
          new Type("rds-instance", "dbinstanceidentifier", "rds", "db:(.+)"),
          new Type("elasticache", "cacheclusterid", "elasticache", "cluster:(.+)"),
          new Type("table", "tablename", "dynamodb", "table/([^/]+).*"),
          new Type("function", "functionname", "lambda", "function:([^:]+).*"),
          new Type("queue", "queuename", "sqs", "(.+)"),
          new Type(
              "load-balancer",
              "loadbalancer,loadbalancername",
              "elasticloadbalancing",
              "loadbalancer/(.+)"),
          new Type("search-domain", "domainname", "es", "domain/(.+)"),
          new Type("api", "apiname,apiid", "apigateway", "/(?:rest)?apis/([^/]+).*"),
          new Type("volume", "volumeid", "ec2", "volume/(.+)"),
          new Type("file-system", "filesystemid", "elasticfilesystem", "file-system/(.+)"),
          new Type("instance", "instanceid", "ec2", "instance/(.+)"),
          new Type(
              "group",
              "autoscalinggroupname,autoscalinggroup",
              "autoscaling",
              ".*autoScalingGroupName/(.+)"),
          new Type("bucket", "bucketname,bucket", "s3", "([^/]+).*"));

  static Optional<AwsObject> of(String source, Map<String, String> given, AlertPlace place) {
    ObjectLabels labels = new ObjectLabels(source, given);
    String metric = AlertFailure.metric(source, given);
    boolean sure = OF_AWS.contains(source) || (source.equals("datadog") && metric.contains("aws"));
    for (Type type : TYPES) {
      // A host of Datadog has the tags of its group, and is the instance.
      String host =
          type.word().equals("instance") && metric.contains("awsec2") ? labels.first("host") : "";
      for (String dimension : type.dimensions()) {
        String id =
            AlertedKubernetesObject.firstOf(
                labels.first("dimension" + dimension),
                sure || UNMISTAKABLE.contains(type.word()) ? labels.first(dimension) : "",
                host.startsWith("i-") ? host : "");
        if (!id.isEmpty()) {
          return Optional.of(new AwsObject(type.word(), id));
        }
      }
    }
    return switch (source) {
      case "cloudwatch" ->
          new TreeMap<>(given)
              .entrySet().stream()
                  .filter(_ -> place.cluster().isEmpty())
                  .filter(label -> NAMES_SOMETHING.matcher(label.getKey()).matches())
                  // A service of ECS says more than its cluster.
                  .min(Comparator.comparing(label -> label.getKey().equals("ClusterName")))
                  .map(label -> new AwsObject("other", label.getValue()));
      case "health" -> Optional.ofNullable(given.get("entity")).map(AwsObject::named);
      case "guardduty", "securityhub", "eventbridge" ->
          place.resources().stream().findFirst().map(AwsObject::named);
      default -> Optional.empty();
    };
  }

  private static AwsObject named(String arnOrId) {
    for (Type type : TYPES) {
      var matcher = type.arn().matcher(arnOrId);
      if (matcher.matches()) {
        return new AwsObject(type.word(), matcher.group(1));
      }
    }
    return new AwsObject(
        arnOrId.matches("i-[0-9a-f]+")
            ? "instance"
            : arnOrId.matches("vol-[0-9a-f]+") ? "volume" : "other",
        arnOrId);
  }
}
