package dev.tasuki.bundled;

import dev.tasuki.sdk.Action;
import dev.tasuki.sdk.Change;
import dev.tasuki.sdk.Context;
import dev.tasuki.sdk.Failure;
import dev.tasuki.sdk.Field;
import dev.tasuki.sdk.Json;
import dev.tasuki.sdk.Preview;
import dev.tasuki.sdk.Refusal;
import dev.tasuki.sdk.Risk;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Copies an access point of EFS. A runbook could not do that with {@code aws.call}, because it
 * cannot tell an access point without a user from one with the user 0.
 */
@Action(
    name = "aws.efs.copy-access-point",
    summary =
        "Creates an access point of EFS with the user of another one, for a folder that exists.",
    target = Action.Target.ACCOUNT,
    risk = Risk.REVERSIBLE,
    idempotent = true,
    timeout = "10m",
    visibleAfter = "30s",
    undoNotNeeded = "An access point that nothing mounts changes nothing, and costs nothing.",
    iam = {"elasticfilesystem:DescribeAccessPoints", "elasticfilesystem:CreateAccessPoint"},
    facts = "user",
    manual =
        "aws efs create-access-point --file-system-id ITS_FILE_SYSTEM --posix-user ITS_USER --root-directory Path=${input.path}")
public final class CopyAccessPoint
    implements Change<CopyAccessPoint.Input, CopyAccessPoint.Output> {

  private static final int MAX_ACCESS_POINTS = 10_000;
  private static final int WAIT_MINUTES = 5;
  private static final int LONGEST_PAUSE_SECONDS = 15;

  public record Input(
      @Field(
              value = "The access point to copy.",
              example = "fsap-0123456789abcdef0",
              pattern = "fsap-[0-9a-f]{8,40}",
              target = true)
          String accessPoint,
      @Field(
              value = "The root of the copy. A mount fails if it does not exist.",
              example = "/restored/media",
              max = "100",
              pattern = "(/[^/]+){1,4}")
          String path) {}

  public record Output(
      @Field(value = "The id of the copy.", example = "fsap-0fedcba9876543210", max = "64")
          String accessPoint) {}

  @Override
  public Preview preview(Input input, Context context) {
    Json original = describe(input.accessPoint(), context);
    context.aws().check("efs", "CreateAccessPoint", request(input, original, context));

    String system = original.get("fileSystemId").asString();
    String effect =
        "creates an access point for %s of %s, whose clients ".formatted(input.path(), system);
    String effectJa = "%s の %s にアクセスポイントを作成します。クライアントは".formatted(system, input.path());
    Json posix = original.get("posixUser");
    if (posix.isNull()) {
      return Preview.of(effect + "keep their own users")
          .ja(effectJa + "自身のユーザーのままアクセスします")
          .fact("user", "");
    }
    String user = posix.get("uid").asLong() + ":" + posix.get("gid").asLong();
    return Preview.of(effect + "work as " + user)
        .ja(effectJa + " " + user + " としてアクセスします")
        .fact("user", user);
  }

  @Override
  public Output apply(Input input, Context context) {
    // EFS cannot modify an access point, so this is the user that the preview has just shown.
    Json original = describe(input.accessPoint(), context);
    Json copy =
        earlierCopy(original.get("fileSystemId").asString(), context)
            .orElseGet(() ->
                context
                    .aws()
                    .change("efs", "CreateAccessPoint", request(input, original, context)));
    String id = copy.get("accessPointId").asString();
    awaitAvailable(id, context);
    return new Output(id);
  }

  private static Map<String, Object> request(Input input, Json original, Context context) {
    Map<String, Object> request = new TreeMap<>();
    request.put("fileSystemId", original.get("fileSystemId").asString());
    request.put("clientToken", context.token());
    // With creationInfo, EFS would make an empty folder for a mistyped path.
    request.put("rootDirectory", Map.of("path", input.path()));
    Object user = original.get("posixUser").value();
    if (user != null) {
      request.put("posixUser", user);
    }
    return request;
  }

  /** EFS refuses a token that it knows, so the copy of a lost attempt is looked up by its token. */
  private static Optional<Json> earlierCopy(String system, Context context) {
    Json all =
        context
            .aws()
            .readAll(
                "efs", "DescribeAccessPoints", Map.of("fileSystemId", system), MAX_ACCESS_POINTS);
    if (all.get("truncated").asBoolean()) {
      throw new Refusal(
          "%s has more than %s access points, so an earlier copy cannot be ruled out"
              .formatted(system, MAX_ACCESS_POINTS),
          "%s のアクセスポイントが %s 件を超えるため、複製済みかどうかを判断できません".formatted(system, MAX_ACCESS_POINTS));
    }
    return AwsFields.items(all, "accessPoints")
        .filter(point -> AwsFields.text(point, "clientToken").equals(context.token()))
        .findFirst();
  }

  private static void awaitAvailable(String id, Context context) {
    context.progress("waits for AWS to finish " + id, "AWS で " + id + " の処理が終わるのを待っています");
    Duration waited = Duration.ZERO;
    while (!AwsFields.text(describe(id, context), "lifeCycleState").equals("available")) {
      if (waited.toMinutes() >= WAIT_MINUTES) {
        throw new Failure(
            Failure.Kind.TIMED_OUT,
            "AWS has not finished %s within %sm and goes on with it".formatted(id, WAIT_MINUTES),
            "AWS での %s の処理が %sm 以内に終わらず、続いています".formatted(id, WAIT_MINUTES));
      }
      Duration pause = Duration.ofSeconds(Math.min(waited.toSeconds() + 1, LONGEST_PAUSE_SECONDS));
      context.sleep(pause);
      waited = waited.plus(pause);
    }
  }

  private static Json describe(String id, Context context) {
    Json answer = context.aws().read("efs", "DescribeAccessPoints", Map.of("accessPointId", id));
    return AwsFields.items(answer, "accessPoints")
        .findFirst()
        .orElseThrow(() ->
            new Failure(
                Failure.Kind.NOT_FOUND,
                "AWS does not know \"" + id + "\"; check the name, the account and the region",
                "AWS に「" + id + "」が見つかりません。名前、アカウント、リージョンを確認してください"));
  }
}
