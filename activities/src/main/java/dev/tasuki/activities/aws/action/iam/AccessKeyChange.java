package dev.tasuki.activities.aws.action.iam;

import dev.tasuki.activities.aws.action.AwsStep;
import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.activities.handler.Prepared;
import dev.tasuki.catalogue.aws.DeactivateAccessKey;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Sets the status of an access key. */
final class AccessKeyChange {
  private AccessKeyChange() {}

  interface KeyOutput<O> {
    O of(boolean changed, Instant lastUsed, String lastUsedService);
  }

  static <O> Prepared<O> to(
      String wanted, String user, String key, AwsStep step, KeyOutput<O> output) {
    String status =
        step
            .readAll(AwsCall.of("iam", "ListAccessKeys", Map.of("userName", user)))
            .items("accessKeyMetadata")
            .stream()
            .filter(one -> one.text("accessKeyId").equals(key))
            .findFirst()
            .orElseThrow(() -> AwsStep.missing(user + "/" + key))
            .text("status");
    AwsAnswer use =
        step.read(AwsCall.of("iam", "GetAccessKeyLastUsed", Map.of("accessKeyId", key)));
    String date = use.text("accessKeyLastUsed.lastUsedDate");
    Instant lastUsed = date.isEmpty() ? Instant.EPOCH : Instant.parse(date);
    String service = date.isEmpty() ? "" : use.text("accessKeyLastUsed.serviceName");
    boolean made = status.equals(wanted);
    Map<String, String> facts =
        Map.of(DeactivateAccessKey.STATUS, step.before("status", status, made));
    if (made) {
      return Prepared.nothing(
          facts,
          List.of(AwsStep.already(key)),
          output.of(step.sent(), lastUsed, service),
          step.sent());
    }
    AwsCall update =
        step.plan(
            AwsCall.of(
                "iam",
                "UpdateAccessKey",
                Map.of("userName", user, "accessKeyId", key, "status", wanted)),
            () ->
                step.read(AwsCall.of("iam", "GetUser", Map.of("userName", user))).text("user.arn"));
    return Prepared.change(
        facts,
        List.of(
            Text.of("access-key.becomes", key, user, wanted),
            date.isEmpty()
                ? Text.of("access-key.unused")
                : Text.of("access-key.used", date, service)),
        () -> {
          step.change(update);
          return output.of(true, lastUsed, service);
        });
  }
}
