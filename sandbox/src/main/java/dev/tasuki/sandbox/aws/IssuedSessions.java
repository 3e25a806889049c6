package dev.tasuki.sandbox.aws;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.sandbox.aws.wire.MemberTrees;
import dev.tasuki.sandbox.aws.wire.WireCall;
import dev.tasuki.sandbox.fake.LoopbackHttp.Response;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Knows whose each access key is, and simulates STS where moto does not. Thread-safe. */
final class IssuedSessions {
  private static final Pattern ROLE =
      Pattern.compile("arn:([^:]+):iam::([0-9]{12}):role/(?:.*/)?(.+)");

  private record IssuedSession(String account, JsonNode answer) {}

  private final Map<String, IssuedSession> byKey = new ConcurrentHashMap<>();

  String account(String accessKey) {
    IssuedSession session = byKey.get(accessKey);
    if (session != null) {
      return session.account();
    }
    return accessKey.matches("[0-9]{12}") ? accessKey : FakeAws.ACCOUNT;
  }

  /** Remembers the session, if the answer begins one. */
  void note(WireCall call, Response answer) {
    Matcher role = ROLE.matcher(call.parameters().path("RoleArn").asText());
    if (answer.ok() && call.operation().fullName().startsWith("sts:AssumeRole") && role.matches()) {
      JsonNode members = call.members(answer);
      byKey.put(
          members.at("/Credentials/AccessKeyId").asText(),
          new IssuedSession(role.group(2), members));
    }
  }

  String caller(String accessKey) {
    IssuedSession session = byKey.get(accessKey);
    return session == null
        ? "arn:aws:iam::" + account(accessKey) + ":user/sandbox"
        : session.answer().at("/AssumedRoleUser/Arn").asText();
  }

  List<String> secrets() {
    return byKey.values().stream()
        .flatMap(session ->
            Stream.of("SecretAccessKey", "SessionToken")
                .map(name -> session.answer().path("Credentials").path(name).asText()))
        .toList();
  }

  /** Empty for all but {@code AssumeRole} and {@code GetCallerIdentity}. */
  Optional<Response> answer(WireCall call, String accessKey) {
    return switch (call.operation().fullName()) {
      case "sts:AssumeRole" -> Optional.of(assume(call));
      case "sts:GetCallerIdentity" -> {
        String arn = caller(accessKey);
        yield Optional.of(
            call.answer(
                MemberTrees.object()
                    .put("Account", call.account())
                    .put("Arn", arn)
                    .put("UserId", "AIDASANDBOX")));
      }
      default -> Optional.empty();
    };
  }

  private static Response assume(WireCall call) {
    JsonNode asked = call.parameters();
    Matcher role = ROLE.matcher(asked.path("RoleArn").asText());
    String name = asked.path("RoleSessionName").asText();
    if (!role.matches()
        || !Stream.of(name, asked.path("SourceIdentity").asText(name))
            .allMatch(text -> text.matches("[\\w+=,.@-]{2,64}"))
        || asked.path("Policy").asText().length() > 2048) {
      return call.error(
          400,
          "ValidationError",
          "RoleArn, RoleSessionName, SourceIdentity or Policy fails its constraint.");
    }
    ObjectNode answer = MemberTrees.object();
    answer
        .putObject("Credentials")
        .put("AccessKeyId", "ASIA" + random().substring(0, 16).toUpperCase(Locale.ROOT))
        .put("SecretAccessKey", random())
        .put("SessionToken", random() + random())
        .put(
            "Expiration",
            Instant.now().plusSeconds(asked.path("DurationSeconds").asInt(3600)).toString());
    answer
        .putObject("AssumedRoleUser")
        .put("AssumedRoleId", "AROASANDBOX:" + name)
        .put(
            "Arn",
            "arn:%s:sts::%s:assumed-role/%s/%s"
                .formatted(role.group(1), role.group(2), role.group(3), name));
    return call.answer(answer);
  }

  private static String random() {
    return UUID.randomUUID().toString().replace("-", "");
  }
}
