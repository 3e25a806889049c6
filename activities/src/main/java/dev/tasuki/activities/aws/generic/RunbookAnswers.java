package dev.tasuki.activities.aws.generic;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.aws.call.AwsCall;
import dev.tasuki.catalogue.answer.AwsAnswers;
import dev.tasuki.catalogue.aws.CallAws;
import dev.tasuki.catalogue.value.AnswerCompletion;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.type.AbsentFields;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.Values;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Answers of AWS as a runbook sees them: without secrets, and with every field of their type. */
final class RunbookAnswers {
  private RunbookAnswers() {}

  static SortedMap<String, Object> json(
      AwsCall call, Map<String, Object> answer, List<String> requestIds) {
    ObjectNode tree = Json.mapper().valueToTree(answer);
    AlterationLog.fields(AwsAnswers.show(call.service(), call.operation(), tree));
    AwsAnswers.decodedField(call.service(), call.operation())
        .ifPresent(field -> tree.put(field, AwsAnswers.decoded(tree.path(field).asText())));
    SortedMap<String, Object> shown = new TreeMap<>(Json.tree(tree));
    shown.put("requestIds", requestIds.stream().filter(id -> !id.isEmpty()).toList());
    // No constants: a field of AWS that is named "service" or "operation" is not the input.
    return AbsentFields.noted(
        Json.tree(AnswerCompletion.complete(type(call), new TreeMap<>(), shown).answer()), shown);
  }

  /** As a value of expressions. */
  static Object value(AwsCall call, Map<String, Object> answer) {
    // This answer is not the result of the step, so it must not report to the log of that result.
    return Values.fromJson(
        new AlterationLog().during(() -> json(call, answer, List.of())), type(call));
  }

  private static ValueType type(AwsCall call) {
    return CallAws.CONTRACT
        .facts(new TreeMap<>(Map.of("service", call.service(), "operation", call.operation())))
        .schema()
        .output();
  }
}
