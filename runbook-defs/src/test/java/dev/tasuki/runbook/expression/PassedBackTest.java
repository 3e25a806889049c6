package dev.tasuki.runbook.expression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.aws.CallAws;
import dev.tasuki.catalogue.value.AnswerCompletion;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.type.AbsentFields;
import dev.tasuki.values.type.Kept;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.Values;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PassedBackTest {
  private static final Map<String, Object> SENT =
      Map.of("name", "a.", "weight", 0L, "aliasTarget", Map.of("evaluateTargetHealth", false));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SETS[1]",
        "SETS.filter(r, r.ttl == 0)[0]",
        "SETS.map(r, {'x': r})[1].x",
        "SETS[?1].value()",
        "chunks(SETS, [1])[1][0]",
        "compact(SETS[1], [])",
        "merge(SETS[1], {})"
      })
  void awsGetsBackExactlyTheFieldsThatItSent(String expression) {
    ValueType type =
        CallAws.CONTRACT
            .facts(
                new TreeMap<>(Map.of("service", "route53", "operation", "ListResourceRecordSets")))
            .schema()
            .output();
    Object answer = Map.of("resourceRecordSets", List.of(Map.of("ttl", 5L), SENT));
    Object noted =
        AbsentFields.noted(
            Json.tree(AnswerCompletion.complete(type, new TreeMap<>(), answer).answer()), answer);
    Object value =
        Expressions.evaluate(
            new Expression(expression.replace("SETS", "result.resourceRecordSets")),
            Bindings.of(Map.of("result", Values.fromJson(stored(noted), type))));
    Bindings later = Bindings.of(Map.of("kept", Kept.read(stored(Kept.write(value)))));
    Map<String, Object> with = Map.of("record", "${kept}");

    assertThat(Expressions.renderInputs("aws.call", with, later)).isEqualTo(Map.of("record", SENT));
    assertThat(Json.write(Expressions.renderInputs("http.request", with, later)))
        .contains("\"ttl\":0")
        .doesNotContain(AbsentFields.KEY);
  }

  private static Object stored(Object json) {
    return Json.read(Json.write(json), Object.class);
  }
}
