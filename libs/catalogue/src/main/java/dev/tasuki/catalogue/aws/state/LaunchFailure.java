package dev.tasuki.catalogue.aws.state;

import static dev.tasuki.catalogue.aws.state.AnswerFields.isTrue;
import static dev.tasuki.catalogue.aws.state.AnswerFields.items;
import static dev.tasuki.catalogue.aws.state.AnswerFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.aws.state.ReadLaunchFailure.Input;
import dev.tasuki.catalogue.aws.state.ReadLaunchFailure.Output;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Names the cause of a failed launch from the status message of its scaling activity. */
final class LaunchFailure {
  private static final int NEWEST = 50;
  private static final ComposedRequest.Call ACTIVITIES =
      new ComposedRequest.Call("activities", "autoscaling", "DescribeScalingActivities", NEWEST);
  static final List<ComposedRequest> REQUESTS = List.of(ACTIVITIES);

  private static final Set<String> ENDED = Set.of("Successful", "Failed", "Cancelled");

  private record Cause(String word, String pattern, Text advice) {}

  private LaunchFailure() {}

  static Output read(Input input, AwsReads aws) {
    String error =
        ShortText.of(
            error(
                aws.call(
                    ACTIVITIES, input.region(), Map.of("autoScalingGroupName", input.group()))),
            1_000);
    for (Cause cause : causes()) {
      if (Pattern.compile(cause.pattern()).matcher(error).find()) {
        return new Output(error, cause.word(), cause.advice());
      }
    }
    return new Output(error, "other", Text.of("launch-failure.other"));
  }

  /** AWS lists the newest activities first. */
  private static String error(JsonNode answer) {
    for (JsonNode activity : items(answer, "activities").toList()) {
      String status = text(activity, "statusCode");
      if (text(activity, "description").startsWith("Launching") && ENDED.contains(status)) {
        return status.equals("Successful") ? "" : text(activity, "statusMessage");
      }
    }
    return isTrue(answer, "truncated")
        ? "unknown (no launch among the last " + NEWEST + " activities)"
        : "";
  }

  /** The first that matches counts: the message of a Spot quota also mentions Spot. */
  private static List<Cause> causes() {
    return List.of(
        new Cause(
            "quota",
            "(?i)vCPU|LimitExceeded|quota|Max ?Spot ?Instance ?Count",
            Text.of("launch-failure.quota")),
        new Cause("spot", "Spot|UnfulfillableCapacity", Text.of("launch-failure.spot")),
        new Cause("addresses", "(?i)free addresses", Text.of("launch-failure.addresses")),
        new Cause(
            "capacity",
            "(?i)sufficient.*capacity|not supported in your requested Avail",
            Text.of("launch-failure.capacity")),
        new Cause("key", "KMS|Client.InternalError", Text.of("launch-failure.key")),
        new Cause(
            "template",
            "(?i)image id|launch template|security group|key pair|instance ?profile|device name",
            Text.of("launch-failure.template")));
  }
}
