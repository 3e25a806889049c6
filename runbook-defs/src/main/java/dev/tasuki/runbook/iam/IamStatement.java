package dev.tasuki.runbook.iam;

import dev.tasuki.configuration.targets.AccountLimits;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** One statement of a policy. */
public record IamStatement(
    boolean allows, List<String> actions, List<String> resources, Map<String, Object> condition) {
  /** Holds for what a service asks of another one in the caller's name, as RDS does of KMS. */
  static final Map<String, Object> BY_SERVICE = Map.of("Bool", Map.of("aws:ViaAWSService", "true"));

  public IamStatement {
    actions = List.copyOf(new TreeSet<>(actions));
    resources = resources.contains("*") ? ResourceArns.ANY : List.copyOf(new TreeSet<>(resources));
  }

  static IamStatement allow(List<String> actions, List<String> resources) {
    return new IamStatement(true, actions, resources, Map.of());
  }

  /** Has AWS itself refuse these actions on what has a protected tag. */
  static List<IamStatement> denyProtected(List<String> actions, AccountLimits limits) {
    return limits.protectedTags().entrySet().stream()
        .map(tag ->
            new IamStatement(
                false,
                actions,
                ResourceArns.ANY,
                Map.of(
                    "StringLike",
                    Map.of("aws:ResourceTag/" + tag.getKey(), tag.getValue()),
                    "Bool",
                    Map.of("aws:ViaAWSService", "false"))))
        .toList();
  }

  /** For each key that its condition compares with a list, a value with which it holds. */
  public Map<String, String> context() {
    Map<String, String> context = new TreeMap<>();
    if (condition.get("StringEquals") instanceof Map<?, ?> keys) {
      keys.forEach(
          (key, allowed) -> context.put(key.toString(), ((List<?>) allowed).getFirst().toString()));
    }
    return context;
  }

  /** A policy document. */
  public static Map<String, Object> document(List<IamStatement> statements) {
    return Json.tree(
        Map.of(
            "Version",
            "2012-10-17",
            "Statement",
            statements.stream().map(IamStatement::tree).toList()));
  }

  /** JSON in ASCII: IAM takes no character above U+00FF. */
  public static String ascii(String json) {
    return json.chars()
        .mapToObj(sign -> sign < 0x7f ? Character.toString(sign) : "\\u%04x".formatted(sign))
        .collect(Collectors.joining());
  }

  static String text(List<IamStatement> statements) {
    return ascii(Json.write(document(statements)));
  }

  private Map<String, Object> tree() {
    Map<String, Object> tree =
        new TreeMap<>(
            Map.of("Effect", allows ? "Allow" : "Deny", "Action", actions, "Resource", resources));
    if (!condition.isEmpty()) {
      tree.put("Condition", condition);
    }
    return tree;
  }
}
