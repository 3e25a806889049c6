package dev.tasuki.activities.aws.diagnosis;

import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.aws.diagnosis.TargetGroup.Found;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.handler.ReadingHandler;
import dev.tasuki.catalogue.aws.DiagnoseLoadBalancer.Input;
import dev.tasuki.catalogue.aws.DiagnoseLoadBalancer.Kind;
import dev.tasuki.catalogue.aws.DiagnoseLoadBalancer.Output;
import dev.tasuki.catalogue.kubernetes.diagnosis.FindingDetails;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads a load balancer, the health of its targets and its counts of errors. */
public record DiagnoseLoadBalancerHandler(AwsCalls aws, InstantSource clock)
    implements ReadingHandler<Input, Output> {
  /** As many as one request for tags takes. */
  private static final int GROUPS = 20;

  private static final int LISTED = 3;
  private static final Pattern NAME =
      Pattern.compile("(?:^|[:/])(?:app|net|gwy|targetgroup)/([^/]+)/[0-9a-f]+$");

  @Override
  public Output read(Input input, Attempt attempt) {
    OptionalReads reads = new OptionalReads(aws, attempt, input.region());
    AwsAnswer balancer =
        aws
            .read(
                attempt,
                call(input, "DescribeLoadBalancers")
                    .with("names", List.of(name(input.loadBalancer()))))
            .items("loadBalancers")
            .stream()
            .findFirst()
            .orElseThrow(() -> notFound(Text.of("aws-causes.no-balancer", input.loadBalancer())));
    boolean application = balancer.text("type").equals("application");
    List<TargetGroup> groups = groups(input, attempt, balancer, reads);
    Optional<BalancerTraffic> traffic =
        application
            ? Optional.of(BalancerTraffic.read(reads, balancer, groups, clock.instant()))
            : Optional.empty();

    List<Found> found = new ArrayList<>();
    if (!balancer.text("state.code").equals("active")) {
      Text text =
          Text.of(
              "aws-causes.balancer-state",
              balancer.text("state.code"),
              ShortText.of(balancer.text("state.reason"), 160));
      found.add(
          new Found(
              Kind.UNAVAILABLE,
              Optional.empty(),
              text,
              Text.of("aws-causes.balancer-state.advice")));
    }
    boolean needed = groups.size() == 1 || traffic.map(one -> one.own(503) > 0).orElse(true);
    groups.forEach(group -> found.addAll(group.causes(needed)));
    traffic.ifPresent(one -> found.addAll(one.causes(groups, input.normal())));
    found.sort(Comparator.comparing(Found::kind));

    Optional<TargetGroup> first = found.stream().flatMap(one -> one.group().stream()).findFirst();
    List<Text> parts = new ArrayList<>(reads.gaps());
    if (found.isEmpty()) {
      parts.add(
          Text.of(
              "aws-causes.balancer-no-cause", balancer.text("loadBalancerName"), groups.size()));
    }
    parts.addAll(found.stream().limit(LISTED).map(Found::text).toList());
    Text pods =
        first
            .or(() -> groups.stream().filter(_ -> groups.size() == 1).findFirst())
            .map(TargetGroup::pods)
            .orElse(Text.EMPTY);
    Text counted = traffic.map(BalancerTraffic::summary).orElse(Text.EMPTY);
    parts.addAll(List.of(pods, counted));
    String name = balancer.text("loadBalancerName");
    FindingDetails details =
        FindingDetails.of(
            traffic.map(one -> one.harm(name, input.normal())).orElse(Text.EMPTY),
            found.stream()
                .map(one ->
                    FindingDetails.Cause.of(
                        one.group().map(TargetGroup::name).orElse(name),
                        one.seen(),
                        List.of(counted, pods),
                        one.advice()))
                .toList(),
            List.of(),
            List.of(),
            reads.gaps());
    double requests = traffic.map(one -> one.sum(BalancerTraffic.REQUESTS, groups)).orElse(0.0);
    return new Output(
        found.stream().map(Found::kind).distinct().toList(),
        Text.join(" ", parts.stream().filter(part -> !part.isEmpty()).toList()),
        first.map(TargetGroup::arn).orElse(""),
        first.map(TargetGroup::outliers).orElse(List.of()),
        requests > 0 && traffic.orElseThrow().complete(),
        requests > 0
            ? Math.round(
                    1000
                        * traffic.orElseThrow().sum(BalancerTraffic.TARGET_ERRORS, groups)
                        / requests)
                / 10.0
            : 0,
        details);
  }

  private List<TargetGroup> groups(
      Input input, Attempt attempt, AwsAnswer balancer, OptionalReads reads) {
    AwsCall list =
        call(input, "DescribeTargetGroups")
            .with("loadBalancerArn", balancer.text("loadBalancerArn"));
    List<AwsAnswer> all =
        aws.readAll(attempt, list, 3_000).items("targetGroups").stream()
            .filter(one ->
                input.targetGroup().isEmpty()
                    || one.text("targetGroupName").equals(name(input.targetGroup())))
            .toList();
    if (all.isEmpty()) {
      if (!input.targetGroup().isEmpty()) {
        throw notFound(
            Text.of("aws-causes.no-group", balancer.text("loadBalancerName"), input.targetGroup()));
      }
      return List.of();
    }
    if (all.size() > GROUPS) {
      reads.missed(Text.of("aws-causes.some-groups", GROUPS, all.size()));
    }
    List<AwsAnswer> some = all.stream().limit(GROUPS).toList();
    Optional<AwsAnswer> tags =
        reads.all(
            call(input, "DescribeTags")
                .with(
                    "resourceArns", some.stream().map(one -> one.text("targetGroupArn")).toList()),
            GROUPS);
    List<TargetGroup> groups = new ArrayList<>();
    for (AwsAnswer group : some) {
      String arn = group.text("targetGroupArn");
      AwsCall health = call(input, "DescribeTargetHealth").with("targetGroupArn", arn);
      boolean detects = group.text("protocol").startsWith("HTTP");
      AwsAnswer targets =
          aws.read(attempt, detects ? health.with("include", List.of("AnomalyDetection")) : health);
      groups.add(
          new TargetGroup(
              group,
              targets.items("targetHealthDescriptions"),
              tags.map(answer -> tags(answer, arn))));
    }
    return List.copyOf(groups);
  }

  private static Map<String, String> tags(AwsAnswer answer, String arn) {
    return answer.items("tagDescriptions").stream()
        .filter(one -> one.text("resourceArn").equals(arn))
        .flatMap(one -> one.items("tags").stream())
        .collect(Collectors.toMap(tag -> tag.text("key"), tag -> tag.text("value")));
  }

  private static AwsCall call(Input input, String operation) {
    return AwsCall.of("elbv2", operation, Map.of()).inRegion(input.region());
  }

  private static String name(String given) {
    return NAME.matcher(given).results().findFirst().map(match -> match.group(1)).orElse(given);
  }

  private static RunbookException notFound(Text text) {
    return new RunbookException(RunbookError.TARGET_NOT_FOUND, text);
  }
}
