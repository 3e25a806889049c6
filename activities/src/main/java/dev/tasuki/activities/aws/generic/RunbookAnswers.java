package dev.tasuki.activities.aws.generic;

import dev.tasuki.activities.aws.call.AwsAnswer;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.catalogue.aws.CallAws;
import dev.tasuki.catalogue.value.AnswerCompletion;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.Values;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Answers of AWS as a runbook sees them: without secrets, and with every field of their type. */
final class RunbookAnswers {
  private static final Pattern LOGIN_HEADER =
      Pattern.compile("(?i).*(auth|cookie|token|secret|session|signature|key).*");

  private RunbookAnswers() {}

  static SortedMap<String, Object> json(
      AwsCall call, Map<String, Object> answer, List<String> requestIds) {
    SortedMap<String, Object> shown = ShapedValues.withoutSecrets(call, answer);
    if (call.toString().equals("wafv2 GetSampledRequests")) {
      shown.replaceAll((_, value) -> withoutLogins(value));
    }
    makeReadable(call, shown);
    shown.put("requestIds", requestIds.stream().filter(id -> !id.isEmpty()).toList());
    // No constants: a field of AWS that is named "service" or "operation" is not the input.
    return Json.tree(AnswerCompletion.complete(type(call), new TreeMap<>(), shown).answer());
  }

  /**
   * The table cannot say this: only its name tells a visitor's cookie from the user agent, which
   * responders need.
   */
  private static Object withoutLogins(Object value) {
    if (value instanceof Map<?, ?> fields) {
      SortedMap<String, Object> kept = new TreeMap<>();
      fields.forEach((name, field) -> kept.put(name.toString(), withoutLogins(field)));
      if (kept.get("name") instanceof String header && LOGIN_HEADER.matcher(header).matches()) {
        kept.replace("value", "***");
      }
      return kept;
    }
    return value instanceof List<?> items
        ? items.stream().map(RunbookAnswers::withoutLogins).toList()
        : value;
  }

  /** Expressions can neither decode Base64 nor sort structures. */
  private static void makeReadable(AwsCall call, SortedMap<String, Object> answer) {
    AwsAnswer given = new AwsAnswer(answer, "");
    switch (call.toString()) {
      case "ec2 GetConsoleOutput" ->
          answer.put(
              "output",
              new String(
                  Base64.getMimeDecoder().decode(given.text("output")), StandardCharsets.UTF_8));
      case "cloudwatch GetMetricStatistics" ->
          answer.put(
              "datapoints",
              given.items("datapoints").stream()
                  .sorted(Comparator.comparing(point -> point.text("timestamp")))
                  .map(AwsAnswer::fields)
                  .toList());
      default -> {}
    }
  }

  /** As a value of expressions. */
  static Object value(AwsCall call, Map<String, Object> answer) {
    return Values.fromJson(json(call, answer, List.of()), type(call));
  }

  private static ValueType type(AwsCall call) {
    return CallAws.CONTRACT
        .facts(new TreeMap<>(Map.of("service", call.service(), "operation", call.operation())))
        .schema()
        .output();
  }
}
