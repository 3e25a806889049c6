package dev.tasuki.activities.hosting;

import static dev.tasuki.activities.hosting.Disruption.Reach.ACCOUNT;
import static dev.tasuki.activities.hosting.Disruption.Reach.BY_VALUE;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The changes in AWS that stop or cut off Tasuki's instances, or replace or give up its cluster.
 */
final class AwsDisruptions {
  static final List<Disruption> ALL =
      List.of(
          action("aws.ec2.isolate-instance", ACCOUNT, it -> instance(it, "instanceId")),
          action("aws.ssm.run-command", BY_VALUE, it -> instance(it, "instanceIds")),
          action("aws.ssm.run-automation", BY_VALUE, it -> instance(it, "parameters")),
          action("aws.eks.update-cluster", ACCOUNT, it -> cluster(it, "cluster")),
          action("aws.eks.update-nodegroup", ACCOUNT, it -> nodeGroup(it, "cluster", "nodegroup")),
          action("aws.route53.shift", ACCOUNT, AwsDisruptions::trafficLeaves),
          call("ec2 StopInstances", ACCOUNT, it -> instance(it, "instanceIds")),
          call("ec2 RebootInstances", ACCOUNT, it -> instance(it, "instanceIds")),
          call("ec2 TerminateInstances", ACCOUNT, it -> instance(it, "instanceIds")),
          call("ec2 ModifyInstanceAttribute", BY_VALUE, AwsDisruptions::securityGroups),
          call("ssm SendCommand", BY_VALUE, it -> instance(it, "instanceIds")),
          call("ssm StartAutomationExecution", BY_VALUE, it -> instance(it, "parameters")),
          call(
              "autoscaling TerminateInstanceInAutoScalingGroup",
              ACCOUNT,
              it -> instance(it, "instanceId")),
          call("autoscaling SetDesiredCapacity", BY_VALUE, AwsDisruptions::groupShrinks),
          call("autoscaling UpdateAutoScalingGroup", BY_VALUE, AwsDisruptions::groupShrinks),
          call("autoscaling StartInstanceRefresh", ACCOUNT, it -> group(it, 0)),
          call("autoscaling RollbackInstanceRefresh", ACCOUNT, it -> group(it, 0)),
          call("autoscaling DeleteAutoScalingGroup", ACCOUNT, it -> group(it, 0)),
          call("eks UpdateClusterVersion", ACCOUNT, it -> cluster(it, "name")),
          call("eks DeleteCluster", ACCOUNT, it -> cluster(it, "name")),
          call("eks UpdateNodegroupVersion", ACCOUNT, AwsDisruptions::nodeGroup),
          call("eks DeleteNodegroup", ACCOUNT, AwsDisruptions::nodeGroup),
          call("eks UpdateNodegroupConfig", BY_VALUE, AwsDisruptions::nodeGroupShrinks),
          call("arc-zonal-shift StartZonalShift", BY_VALUE, AwsDisruptions::zoneIsLeft),
          call("arc-region-switch StartPlanExecution", ACCOUNT, AwsDisruptions::regionIsLeft));

  private AwsDisruptions() {}

  private static Disruption action(
      String action, Disruption.Reach reach, Function<PreviewedChange, Optional<Text>> judge) {
    return new Disruption(action, Map.of(), reach, judge);
  }

  private static Disruption call(
      String call, Disruption.Reach reach, Function<PreviewedChange, Optional<Text>> judge) {
    String[] words = call.split(" ", 2);
    return new Disruption(
        "aws.call", Map.of("service", words[0], "operation", words[1]), reach, judge);
  }

  private static Optional<Text> instance(PreviewedChange change, String input) {
    return ownInstances(change)
        .filter(change.texts(input)::contains)
        .findFirst()
        .map(id -> Text.of("hosting.instance", id));
  }

  private static Stream<String> ownInstances(PreviewedChange change) {
    return change.hosts().stream().map(Host::instance).filter(id -> !id.isEmpty());
  }

  private static Optional<Text> securityGroups(PreviewedChange change) {
    return change.texts("groups").isEmpty() ? Optional.empty() : instance(change, "instanceId");
  }

  private static Optional<Text> groupShrinks(PreviewedChange change) {
    long size = smallest(change.value("desiredCapacity"), change.value("maxSize"));
    return size == Long.MAX_VALUE ? Optional.empty() : group(change, size);
  }

  /** Warns if the Auto Scaling group has one of Tasuki's instances, and not all are kept. */
  private static Optional<Text> group(PreviewedChange change, long kept) {
    List<String> own = ownInstances(change).toList();
    if (own.isEmpty()) {
      return Optional.empty();
    }
    String name = change.text("autoScalingGroupName");
    AwsCall describe =
        AwsCall.of(
                "autoscaling",
                "DescribeAutoScalingGroups",
                Map.of("autoScalingGroupNames", List.of(name)))
            .inRegion(region(change));
    List<AwsAnswer> groups =
        new Lookup<>(
                "the Auto Scaling group " + name,
                change.clusters().patience(),
                () -> change.aws().read(change.attempt(), describe).items("autoScalingGroups"))
            .await()
            .orElse(List.of());
    return groups.stream()
        .filter(group -> kept < group.number("desiredCapacity"))
        .flatMap(group -> group.texts("instances.instanceId").stream())
        .filter(own::contains)
        .findFirst()
        .map(id -> Text.of("hosting.group", id, name));
  }

  private static Optional<Text> nodeGroupShrinks(PreviewedChange change) {
    JsonNode wanted = change.value("scalingConfig");
    long now = change.facts().at("/scalingConfig/desiredSize").asLong(Long.MAX_VALUE);
    return smallest(wanted.path("desiredSize"), wanted.path("maxSize")) < now
        ? nodeGroup(change)
        : Optional.empty();
  }

  private static long smallest(JsonNode one, JsonNode other) {
    return Math.min(one.asLong(Long.MAX_VALUE), other.asLong(Long.MAX_VALUE));
  }

  private static Optional<Text> nodeGroup(PreviewedChange change) {
    return nodeGroup(change, "clusterName", "nodegroupName");
  }

  private static Optional<Text> nodeGroup(PreviewedChange change, String cluster, String group) {
    return PreviewedChange.naming(
        eks(change, change.text(cluster)).flatMap(it -> it.pods().stream()).toList(),
        pod -> pod.host().nodeGroup().equals(change.text(group)),
        pods -> Text.of("hosting.node-group", change.text(group), pods));
  }

  private static Optional<Text> cluster(PreviewedChange change, String input) {
    return eks(change, change.text(input))
        .findFirst()
        .map(it -> Text.of("hosting.cluster", it.cluster().name()));
  }

  private static Optional<Text> zoneIsLeft(PreviewedChange change) {
    String cluster = change.text("resourceIdentifier").replaceFirst("^arn:.*:eks:.*:cluster/", "");
    String zone = change.text("awayFrom");
    return PreviewedChange.naming(
        eks(change, cluster).flatMap(it -> it.pods().stream()).toList(),
        pod -> pod.host().zone().equals(zone),
        pods -> Text.of("hosting.zone", zone, pods));
  }

  /** DNS does not say which cluster is behind a record, unless its set identifier is the name. */
  private static Optional<Text> trafficLeaves(PreviewedChange change) {
    return change.clusters().all().stream()
        .filter(it ->
            Stream.of(it.cluster().name(), it.eksName())
                .anyMatch(name ->
                    change.value("to").path(name).asLong(Long.MAX_VALUE) == 0
                        && change.value("from").path(name).asLong() > 0))
        .findFirst()
        .map(it -> Text.of("hosting.failover", it.cluster().name()));
  }

  private static Optional<Text> regionIsLeft(PreviewedChange change) {
    boolean deactivates = change.text("action").equals("deactivate");
    return change.clusters().all().stream()
        .map(Hosting::cluster)
        .filter(it -> !it.region().isEmpty())
        .filter(it -> it.region().equals(change.text("targetRegion")) == deactivates)
        .findFirst()
        .map(it -> Text.of("hosting.region", it.name(), it.region()));
  }

  /** Clusters in other accounts and regions may have the same name in EKS. */
  private static Stream<Hosting> eks(PreviewedChange change, String name) {
    return change.clusters().all().stream()
        .filter(it -> it.eksName().equals(name))
        .filter(it -> it.cluster().account().equals(change.target().account()))
        .filter(it -> it.cluster().region().equals(region(change)));
  }

  private static String region(PreviewedChange change) {
    String given = change.input().path("region").asText();
    return given.isEmpty() ? change.target().region() : given;
  }
}
