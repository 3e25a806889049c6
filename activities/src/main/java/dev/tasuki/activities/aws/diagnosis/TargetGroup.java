package dev.tasuki.activities.aws.diagnosis;

import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.catalogue.aws.DiagnoseLoadBalancer;
import dev.tasuki.catalogue.aws.DiagnoseLoadBalancer.Kind;
import dev.tasuki.values.message.ShortList;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A target group with the health of its targets.
 *
 * @param tags absent if they could not be read
 */
record TargetGroup(
    AwsAnswer described, List<AwsAnswer> targets, Optional<Map<String, String>> tags) {
  /** A cause, in a target group or in the load balancer itself. */
  record Found(Kind kind, Optional<TargetGroup> group, Text seen, Text advice) {
    Text text() {
      return advice.isEmpty() ? seen : Text.join(" ", seen, advice);
    }
  }

  private static final int MOST_OUTLIERS = 10;

  /** The AWS Load Balancer Controller's id of a group: NAMESPACE/OWNER-SERVICE:PORT. */
  private static final Pattern RESOURCE = Pattern.compile("([-a-z0-9]+)/([-a-z0-9.]+):.*");

  String name() {
    return described.text("targetGroupName");
  }

  String arn() {
    return described.text("targetGroupArn");
  }

  private List<AwsAnswer> in(String states) {
    return targets.stream().filter(one -> one.text("targetHealth.state").matches(states)).toList();
  }

  Found found(Kind kind, Text seen, Text advice) {
    return new Found(kind, Optional.of(this), seen, advice);
  }

  /**
   * The causes in the health of its targets.
   *
   * @param needed requests should reach it; otherwise it may be the idle half of a blue-green pair
   */
  List<Found> causes(boolean needed) {
    List<Found> found = new ArrayList<>();
    if (needed && in("healthy|unhealthy|unavailable|unused").isEmpty()) {
      found.add(
          found(
              Kind.NO_TARGETS,
              Text.of(
                  "aws-causes.no-targets", name(), in("initial").size(), in(".*draining").size()),
              Text.of("aws-causes.no-targets.advice")));
    }
    List<AwsAnswer> failing = in("unhealthy|unused");
    List<String> zones = zones(failing);
    // Only targets that are registered by IP address have a zone here.
    if (failing.size() > 1
        && zones.size() == 1
        && zones.getFirst().contains("-")
        && in("unused").isEmpty()
        && !in("healthy").isEmpty()
        && !zones(in("healthy")).contains(zones.getFirst())) {
      found.add(
          found(
              Kind.ZONE,
              Text.of("aws-causes.zone", name(), zones.getFirst()),
              Text.of("aws-causes.zone.advice")));
    }
    failing.stream()
        .collect(
            Collectors.groupingBy(
                one -> one.text("targetHealth.reason"), TreeMap::new, Collectors.toList()))
        .forEach((reason, some) -> found.add(unhealthy(reason, some)));
    if (!anomalous().isEmpty()) {
      found.add(
          found(
              Kind.OUTLIERS,
              Text.of("aws-causes.outliers", names(anomalous()), name(), in("healthy").size()),
              Text.EMPTY));
    }
    return found;
  }

  private Found unhealthy(String reason, List<AwsAnswer> some) {
    Text seen =
        Text.of(
            "aws-causes.unhealthy",
            some.size(),
            targets.size(),
            name(),
            names(some),
            reason,
            ShortText.of(some.getFirst().text("targetHealth.description"), 160));
    String port = some.getFirst().text("healthCheckPort");
    String path = described.text("healthCheckPath");
    return switch (reason) {
      case "Target.Timeout" ->
          found(
              Kind.HEALTH_CHECK_TIMEOUT,
              seen,
              Text.of(
                  "aws-causes.check-timeout", port, described.number("healthCheckTimeoutSeconds")));
      case "Target.ResponseCodeMismatch" ->
          found(
              Kind.HEALTH_CHECK_STATUS,
              seen,
              Text.of(
                  "aws-causes.check-status",
                  path,
                  described.text("matcher.httpCode") + described.text("matcher.grpcCode")));
      case "Target.NotInUse", "Target.InvalidState", "Target.IpUnusable" ->
          found(Kind.TARGETS_UNUSED, seen, Text.of("aws-causes.unused"));
      default ->
          found(
              Kind.HEALTH_CHECK_FAILS,
              seen,
              Text.of("aws-causes.check-fails", described.text("healthCheckProtocol"), port));
    };
  }

  private List<AwsAnswer> anomalous() {
    return in("healthy").stream()
        .filter(one -> one.text("anomalyDetection.result").equals("anomalous"))
        .toList();
  }

  /**
   * The anomalous targets, if they are at most a third, and no controller would register them
   * again.
   */
  List<DiagnoseLoadBalancer.Target> outliers() {
    boolean spare =
        anomalous().size() * 3 <= in("healthy").size() && anomalous().size() <= MOST_OUTLIERS;
    boolean own =
        tags.filter(all ->
                all.keySet().stream()
                    .noneMatch(key -> key.matches(".*(k8s\\.aws|kubernetes\\.io|eks)[/:.].*")))
            .isPresent();
    // A target outside the VPC could not be registered again without its zone.
    return spare && own && !zones(anomalous()).contains("all")
        ? anomalous().stream()
            .map(one ->
                new DiagnoseLoadBalancer.Target(one.text("target.id"), one.number("target.port")))
            .toList()
        : List.of();
  }

  /** How to diagnose the pods behind it; empty if its tags name none. */
  Text pods() {
    Map<String, String> all = tags.orElse(Map.of());
    String cluster =
        all.getOrDefault("elbv2.k8s.aws/cluster", all.getOrDefault("eks:eks-cluster-name", "?"));
    return all.entrySet().stream()
        .filter(tag ->
            tag.getKey().matches("(ingress|service)\\.(k8s\\.aws|eks\\.amazonaws\\.com)/resource"))
        .map(tag -> RESOURCE.matcher(tag.getValue()))
        .filter(Matcher::matches)
        .findFirst()
        .map(parts ->
            Text.of(
                "aws-causes.pods",
                name(),
                parts.group(),
                ShortText.of(cluster, 100),
                parts.group(1)))
        .orElse(Text.EMPTY);
  }

  private static List<String> zones(List<AwsAnswer> some) {
    return some.stream().map(one -> one.text("target.availabilityZone")).distinct().toList();
  }

  private static String names(List<AwsAnswer> some) {
    return String.join(
        ", ", ShortList.of(some.stream().map(one -> one.text("target.id")).toList(), 3));
  }
}
