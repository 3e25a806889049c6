package dev.tasuki.starter.alert.source;

import dev.tasuki.starter.alert.sender.PostedJson;
import java.util.List;

/** A resource begins or ceases to break a rule of AWS Config. EventBridge and SNS say the same. */
final class ConfigCompliance {
  static final String SOURCE = "aws.config";
  static final String TYPE = "Config Rules Compliance Change";

  private ConfigCompliance() {}

  /** The account is the resource's own: one topic often serves a whole organization. */
  static AlertBuilder alert(PostedJson change) {
    String account = change.required("/awsAccountId");
    String region = change.text("/awsRegion");
    String rule = change.required("/configRuleName");
    String type = change.text("/resourceType");
    String resource = change.required("/resourceId");
    PostedJson result = change.at("/newEvaluationResult");
    AlertBuilder alert =
        new AlertBuilder(
                "eventbridge",
                TYPE,
                String.join("/", account, region, rule, type, resource),
                result.time("/resultRecordedTime"))
            .atAws(account, region, List.of(resource))
            .label("source", SOURCE)
            .label("rule", rule)
            .label("resourceType", type)
            .label("resourceId", resource)
            .annotation("summary", rule + ": " + resource)
            .annotation("description", result.text("/annotation"))
            .detail(change);
    return switch (result.required("/complianceType")) {
      case "NON_COMPLIANT" -> alert;
      // A resource that was deleted is NOT_APPLICABLE.
      case "COMPLIANT", "NOT_APPLICABLE" -> alert.resolvedWithoutEpisode();
      default -> alert.status(Alert.Status.IGNORED);
    };
  }
}
