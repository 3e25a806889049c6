package dev.tasuki.catalogue.aws.state;

import static dev.tasuki.catalogue.aws.state.AnswerFields.items;
import static dev.tasuki.catalogue.aws.state.AnswerFields.number;
import static dev.tasuki.catalogue.aws.state.AnswerFields.text;
import static dev.tasuki.catalogue.aws.state.AnswerFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.aws.state.ReadRecentInstances.Input;
import dev.tasuki.catalogue.aws.state.ReadRecentInstances.Instance;
import dev.tasuki.catalogue.aws.state.ReadRecentInstances.Output;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Judges which of the instances behind a rise in cost may be stopped. */
final class RecentInstances {
  private static final ComposedRequest.Call RUNNING =
      new ComposedRequest.Call("running", "ec2", "DescribeInstances");
  static final List<ComposedRequest> REQUESTS = List.of(RUNNING);

  private static final Pattern MANAGED_OR_KEPT =
      Pattern.compile(
          "aws:(autoscaling|ec2:fleet|eks|elasticmapreduce)|kubernetes\\.io/|karpenter|tasuki:(keep|protected)");
  private static final Pattern ENVIRONMENT = Pattern.compile("(?i)env|stage");
  private static final Pattern PRODUCTION = Pattern.compile("(?i)prod|prd|live");

  private RecentInstances() {}

  static Output read(Input input, AwsReads aws) {
    List<Object> filters =
        List.of(
            Map.of("name", "instance-state-name", "values", List.of("running")),
            Map.of("name", "instance-type", "values", input.types()));
    JsonNode answer = aws.call(RUNNING, input.region(), Map.of("filters", filters));
    return new Output(
        items(answer, "reservations")
            .flatMap(reservation -> items(reservation, "instances"))
            .filter(instance -> !time(instance, "launchTime").isBefore(input.since()))
            .map(instance -> judged(instance, input.since()))
            .toList());
  }

  private static Instance judged(JsonNode instance, Instant since) {
    String id = text(instance, "instanceId");
    return new Instance(
        id,
        String.join(" ", id, text(instance, "instanceType"), tag(instance, "Name")).strip(),
        tag(instance, "aws:autoscaling:groupName"),
        !canBeStopped(instance)
            || items(instance, "tags").anyMatch(RecentInstances::protects)
            || wasOnlyRestarted(instance, since));
  }

  private static boolean canBeStopped(JsonNode instance) {
    return text(instance, "instanceLifecycle").isEmpty()
        && text(instance, "rootDeviceType").equals("ebs");
  }

  private static boolean protects(JsonNode tag) {
    String key = text(tag, "key");
    return MANAGED_OR_KEPT.matcher(key).lookingAt()
        || (ENVIRONMENT.matcher(key).find() && PRODUCTION.matcher(text(tag, "value")).lookingAt());
  }

  /**
   * Each start resets the launch time, so the age is that of the primary interface's attachment.
   */
  private static boolean wasOnlyRestarted(JsonNode instance, Instant since) {
    return items(instance, "networkInterfaces")
        .filter(one -> number(one, "attachment/deviceIndex") == 0)
        .anyMatch(one -> time(one, "attachment/attachTime").isBefore(since));
  }

  private static String tag(JsonNode instance, String key) {
    return items(instance, "tags")
        .filter(tag -> text(tag, "key").equals(key))
        .map(tag -> text(tag, "value"))
        .findFirst()
        .orElse("");
  }
}
