package dev.tasuki.runbook.expression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.Program;
import dev.tasuki.runbook.definition.Expression;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ShallowConverterTest {
  private static final int NODES = 1_000;

  private int reads;

  /** Has no optional field: CEL would then copy it once, and its reads of the copy go uncounted. */
  private final class Node extends AbstractMap<String, Object> {
    private final Map<String, Object> fields;

    Node(int number) {
      fields = Map.of("uid", "u" + number, "ready", true);
    }

    @Override
    public Set<Entry<String, Object>> entrySet() {
      reads++;
      return fields.entrySet();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "size(result.items.filter(n, n.ready))",
        "size(result.items.map(n, [n]))",
        "size(result.items.filter(n, size(result.items) > 0))",
        "size(result.items.filter(n, steps.before.items.orValue([])[0].ready))",
        "cel.bind(all, result.items, size(all.filter(n, all[0].ready)))"
      })
  void aLoopReadsEachItemAFewTimesHoweverLongTheListIs(String text) {
    Object answer = Map.of("items", IntStream.range(0, NODES).mapToObj(Node::new).toList());
    Bindings bindings =
        Bindings.of(Map.of("result", answer, "steps", Map.of("before", Optional.of(answer))));
    assertThat(Expressions.evaluate(new Expression(text), bindings)).isEqualTo((long) NODES);
    assertThat(reads).isLessThanOrEqualTo(3 * NODES);
  }

  /** Open runs were begun with CEL's own converter, and must see the same values again. */
  @Test
  void everyWayIntoNestedValuesGivesWhatCelsOwnConverterGives() throws Exception {
    List<Object> values =
        new ArrayList<>(List.of(1L, "text", Optional.empty(), List.of(), Map.of()));
    for (int depth = 0; depth < 3; depth++) {
      for (Object inner : List.copyOf(values)) {
        values.addAll(List.of(Optional.of(inner), List.of(inner), Map.of("a", inner)));
      }
    }
    List<String> ways =
        List.of(
            "%s",
            "%s.a",
            "%s.?a",
            "%s[0]",
            "%s[?0]",
            "%s['a']",
            "%s[?'a']",
            "[has(%s.a)]",
            "%s.orValue({'a': 2})",
            "%s.map(x, x)",
            "[%s == {'a': optional.of(1)}]",
            "[optional.of(1) in %s]",
            "[?%s]",
            "cel.bind(x, %s, [x + [1], x])",
            "cel.bind(x, %s, x.a)");
    List<String> texts =
        ways.stream()
            .flatMap(outer -> ways.stream().map(inner -> outer.formatted(inner.formatted("v"))))
            .toList();
    var planner = ShallowConverter.plannerOf(CelEnvironment.runtime());
    int withValue = 0;
    for (String text : texts) {
      CelAbstractSyntaxTree tree = CelEnvironment.parse(text).result().getAst();
      Program own = CelEnvironment.runtime().createProgram(tree);
      Program shallow = planner.plan(tree);
      for (Object value : Set.copyOf(values)) {
        Object expected = outcome(own, value);
        assertThat(outcome(shallow, value)).as("%s of %s", text, value).isEqualTo(expected);
        withValue += expected instanceof Enum<?> ? 0 : 1;
      }
    }
    assertThat(withValue).isGreaterThan(5_000);
  }

  private static Object outcome(Program program, Object value) {
    try {
      return program.eval(Map.of("v", value));
    } catch (CelEvaluationException e) {
      return e.getErrorCode();
    }
  }
}
