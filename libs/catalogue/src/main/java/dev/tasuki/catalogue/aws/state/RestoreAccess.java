package dev.tasuki.catalogue.aws.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.re2j.Pattern;
import dev.tasuki.catalogue.aws.state.ReadRestoreAccess.Input;
import dev.tasuki.catalogue.aws.state.ReadRestoreAccess.Output;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Looks for a statement that denies a restore. The vault of EFS's automatic backups has one. */
final class RestoreAccess {
  private static final ComposedRequest.Call POLICY =
      new ComposedRequest.Call("policy", "backup", "GetBackupVaultAccessPolicy");
  static final List<ComposedRequest> REQUESTS = List.of(POLICY);

  private static final Output NOT_DENIED = new Output("not-denied", Text.EMPTY);

  private RestoreAccess() {}

  static Output read(Input input, AwsReads aws) {
    Output unread = new Output("unknown", Text.of("restore-access.unread", input.vault()));
    if (input.vault().isEmpty()) {
      return unread;
    }
    JsonNode answer;
    try {
      answer = aws.call(POLICY, input.region(), Map.of("backupVaultName", input.vault()));
    } catch (RuntimeException e) {
      // AWS answers "not found" for a vault without a policy.
      return aws.lastingRefusal(e) == RunbookError.TARGET_NOT_FOUND ? NOT_DENIED : unread;
    }
    try {
      return judge(input, Json.read(AnswerFields.text(answer, "policy"), JsonNode.class));
    } catch (IllegalArgumentException notJson) {
      return unread;
    }
  }

  private static Output judge(Input input, JsonNode policy) {
    List<JsonNode> denials =
        oneOrMany(policy.path("Statement"))
            .filter(statement -> statement.path("Effect").asText().equals("Deny"))
            .filter(statement -> covers(statement, "Action", "backup:StartRestoreJob"))
            .filter(statement ->
                covers(statement, "Resource", input.recoveryPoint()) || namesAVault(statement))
            .toList();
    if (denials.isEmpty()) {
      return NOT_DENIED;
    }
    return denials.stream().anyMatch(denial -> isCertain(denial, input))
        ? new Output("denied", Text.of("restore-access.denied", input.vault()))
        : new Output("unknown", Text.of("restore-access.conditional", input.vault()));
  }

  private static boolean namesAVault(JsonNode statement) {
    return oneOrMany(statement.path("Resource"))
        .anyMatch(arn -> arn.asText().contains(":backup-vault:"));
  }

  private static boolean isCertain(JsonNode denial, Input input) {
    JsonNode principal = denial.path("Principal");
    return denial.path("Condition").isEmpty()
        && covers(denial, "Resource", input.recoveryPoint())
        && oneOrMany(principal.isObject() ? principal.path("AWS") : principal)
            .anyMatch(one -> one.asText().equals("*"));
  }

  /** A statement has either the element or its negation, such as {@code NotAction}. */
  private static boolean covers(JsonNode statement, String element, String value) {
    return statement.has(element)
        ? matches(statement.path(element), value)
        : !matches(statement.path("Not" + element), value);
  }

  private static boolean matches(JsonNode patterns, String value) {
    return oneOrMany(patterns)
        .map(one -> Pattern.quote(one.asText()).replace("\\*", ".*").replace("\\?", "."))
        .anyMatch(pattern -> Pattern.matches("(?i)" + pattern, value));
  }

  private static Stream<JsonNode> oneOrMany(JsonNode element) {
    return element.isArray() ? element.valueStream() : Stream.of(element);
  }
}
