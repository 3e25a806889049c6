package dev.tasuki.activities.aws.diagnosis;

import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.diagnosis.RecentMetrics.Metric;
import dev.tasuki.activities.aws.diagnosis.TargetGroup.Found;
import dev.tasuki.catalogue.aws.DiagnoseLoadBalancer.Kind;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The requests and errors of an Application Load Balancer in the last five minutes.
 *
 * @param balancer its dimension in CloudWatch
 * @param complete CloudWatch answered in full, so that a counter without points counted nothing
 */
record BalancerTraffic(String balancer, RecentMetrics metrics, boolean complete) {
  static final String REQUESTS = "RequestCount";
  static final String TARGET_ERRORS = "HTTPCode_Target_5XX_Count";
  private static final String OWN_ERRORS = "HTTPCode_ELB_5XX_Count";
  private static final String RESPONSE_TIME = "TargetResponseTime";
  private static final List<Integer> CODES = List.of(500, 502, 503, 504);

  static BalancerTraffic read(
      OptionalReads reads, AwsAnswer described, List<TargetGroup> groups, Instant now) {
    String balancer = described.text("loadBalancerArn").replaceFirst(".*:loadbalancer/", "");
    List<Metric> wanted = new ArrayList<>();
    Stream.concat(
            Stream.of(REQUESTS, TARGET_ERRORS, OWN_ERRORS, RESPONSE_TIME),
            CODES.stream().map(BalancerTraffic::counter))
        .forEach(name -> wanted.add(metric(name, balancer)));
    for (TargetGroup group : groups) {
      wanted.addAll(
          List.of(metric(REQUESTS, balancer, group), metric(TARGET_ERRORS, balancer, group)));
    }
    int gaps = reads.gaps().size();
    RecentMetrics metrics =
        new RecentMetrics(reads, "AWS/ApplicationELB", wanted, now, Duration.ofMinutes(75));
    return new BalancerTraffic(balancer, metrics, reads.gaps().size() == gaps);
  }

  private static String counter(int code) {
    return "HTTPCode_ELB_" + code + "_Count";
  }

  private static Metric metric(String name, String balancer) {
    return new Metric(
        name, name.equals(RESPONSE_TIME) ? "p95" : "Sum", Map.of("LoadBalancer", balancer));
  }

  private static Metric metric(String name, String balancer, TargetGroup group) {
    return new Metric(
        name,
        "Sum",
        Map.of("LoadBalancer", balancer, "TargetGroup", group.arn().replaceFirst(".*:", "")));
  }

  private long all(String name) {
    return Math.round(metrics.lately(metric(name, balancer)));
  }

  /** The responses with this code that the load balancer made itself. */
  long own(int code) {
    return all(counter(code));
  }

  double sum(String name, List<TargetGroup> groups) {
    return groups.stream()
        .mapToDouble(group -> metrics.lately(metric(name, balancer, group)))
        .sum();
  }

  List<Found> causes(List<TargetGroup> groups, double normal) {
    List<Found> found = new ArrayList<>();
    for (TargetGroup group : groups) {
      long errors = Math.round(sum(TARGET_ERRORS, List.of(group)));
      long requests = Math.round(sum(REQUESTS, List.of(group)));
      if (errors * 100.0 > requests * normal) {
        found.add(
            group.found(
                Kind.TARGET_ERRORS,
                Text.of("aws-causes.target-errors", group.name(), errors, requests),
                Text.of("aws-causes.target-errors.advice")));
      }
    }
    if (all(OWN_ERRORS) * 100.0 > all(REQUESTS) * normal) {
      found.add(ownErrors());
    }
    return found;
  }

  private Found ownErrors() {
    int code = CODES.stream().max(Comparator.comparingLong(this::own)).orElseThrow();
    return switch (own(code) == 0 ? 0 : code) {
      case 502 ->
          ownErrors(Text.of("balancer.own-502", own(code)), Text.of("aws-causes.502.advice"));
      case 503 -> ownErrors(Text.of("balancer.own-503", own(code)), Text.EMPTY);
      case 504 ->
          ownErrors(Text.of("balancer.own-504", own(code)), Text.of("aws-causes.504.advice"));
      default ->
          ownErrors(Text.of("aws-causes.5xx", all(OWN_ERRORS)), Text.of("aws-causes.5xx.advice"));
    };
  }

  private static Found ownErrors(Text seen, Text advice) {
    return new Found(Kind.BALANCER_ERRORS, Optional.empty(), seen, advice);
  }

  /** Empty unless more requests fail than is normal. */
  Text harm(String name, double normal) {
    long failed = all(TARGET_ERRORS) + all(OWN_ERRORS);
    return failed * 100.0 > all(REQUESTS) * normal
        ? Text.of("aws-causes.harm", failed, name)
        : Text.EMPTY;
  }

  Text summary() {
    if (!complete || all(REQUESTS) + all(OWN_ERRORS) == 0) {
      return Text.of("aws-causes.no-traffic");
    }
    Metric time = metric(RESPONSE_TIME, balancer);
    return Text.of(
        "aws-causes.traffic",
        all(REQUESTS),
        all(TARGET_ERRORS),
        all(OWN_ERRORS),
        seconds(metrics.now(time)),
        seconds(metrics.before(time, Duration.ofHours(1))));
  }

  private static Text seconds(Optional<Double> value) {
    return value
        .map(one -> Text.literal(RecentMetrics.shown(one) + " s"))
        .orElse(Text.of("aws-causes.unknown"));
  }
}
