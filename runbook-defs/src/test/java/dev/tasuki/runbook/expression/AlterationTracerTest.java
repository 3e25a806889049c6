package dev.tasuki.runbook.expression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.altered.Alterations;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AlterationTracerTest {
  private static final Alterations ALTERED =
      Stream.of("text", "rows.1.value", "notes.token")
          .map(path -> Alterations.at(List.of(path.split("\\.", -1)), Alteration.Kind.MASKED))
          .reduce(Alterations.at(List.of("ids"), Alteration.Kind.INCOMPLETE), Alterations::and)
          .under("result");

  private static final Bindings SHOWN = bindings("***", List.of("b", "c"));
  private static final Bindings REAL = bindings("hunter2x", List.of("b", "c", "a"));

  private static Bindings bindings(String secret, List<String> ids) {
    return Bindings.of(
        Map.of(
            "params",
            Map.of("open", "owner", "closed", "token"),
            "result",
            Map.of(
                "text",
                "pw=" + secret,
                "stars",
                "***",
                "ids",
                ids,
                "notes",
                new TreeMap<>(Map.of("owner", "sre", "token", secret)),
                "rows",
                List.of(
                    Map.of("name", "pool", "value", "5"),
                    Map.of("name", "pw", "value", secret),
                    Map.of("name", "host", "value", "db")))));
  }

  private static Alterations traced(Object tree) {
    return new AlterationTracer(SHOWN, ALTERED, false, true).of(tree);
  }

  private static Object value(String expression, Bindings bindings) {
    return Expressions.evaluate(new Expression(expression), bindings);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "result",
        ".result.text",
        "result['te' + 'xt']",
        "result.text.replace('*', '')",
        "size(result.text)",
        "result.text.contains('h') ? 'a' : 'b'",
        "result.?text.optMap(t, t.trim()).orValue('')",
        "result.?nothing.orValue(result.text)",
        "cel.bind(r, result, r.text)",
        "json(toJson(result.notes)).token",
        "result.notes[params.closed]",
        "result.notes.map(k, result.notes[k])[1]",
        "result.rows.filter(r, r.name == 'pw')[0].value",
        "result.rows.filter(r, size(r.value) > 3).map(r, r.name)",
        "result.rows.exists_one(r, r.value == '***')",
        "result.rows.all(r, r.value != '***')",
        "[?result.?nothing, result.text][0]",
        "{result.text: 1}.map(k, k)",
        "merge(result.notes, {'owner': 'dba'})",
        "compact(result.notes, ['owner'])",
        "result.ids",
        "size(result.ids) > 2",
        "sort(result.ids)[0]",
        "take(result.ids, 3)",
        "result.ids[?2].orValue('')",
        "(result.ids + ['z'])[2]",
        "['a', 'b'].filter(id, !(id in result.ids))"
      })
  void aValueThatDiffersFromTheRealOneIsAltered(String expression) {
    assertThat(value(expression, SHOWN)).isNotEqualTo(value(expression, REAL));
    assertThat(traced(new Expression(expression)).first()).isPresent();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "result.stars",
        "result.notes[params.open]",
        "has(result.notes.token) && 'token' in result.notes",
        "size(result.rows)",
        "result.rows.map(r, r.name).join(',')",
        "result.rows.filter(r, r.name == 'host')[0].value",
        "result.rows.filter(r, r.name == 'pool' && r.value == '5')",
        "result.rows.map(r, {'n': r.name, 'v': r.value.trim()}).map(r, r.n)",
        "result.rows.exists(r, r.value == 'db')",
        "chunks(result.rows, [2])[0][1].name",
        "flatten([result.rows, result.rows])[3]",
        "params.open == '' ? result.text : 'x'",
        "result.?stars.orValue(result.text)",
        "result.?notes.optMap(n, n.owner).value()",
        "['x'].map(result, result)",
        "merge(result.notes, {'token': 'new'})",
        "compact(result.notes, ['token'])",
        "size(result.ids) > 0 ? result.ids[0] : ''",
        "(result.ids + [''])[0]",
        "take(result.ids, 2)",
        "'b' in result.ids"
      })
  void aRealValueBesideAnAlteredOneIsNot(String expression) {
    assertThat(value(expression, SHOWN)).isEqualTo(value(expression, REAL));
    assertThat(traced(new Expression(expression))).isEqualTo(Alterations.NONE);
  }

  @Test
  void noRandomExpressionHidesADifference() {
    List<String> lists =
        List.of("result.ids", "result.rows.map(r, r.value)", "result.rows.map(r, r.name)", "['a']");
    List<String> steps =
        List.of(
            "(L + M)",
            "(M + L)",
            "take(L, 1)",
            "take(L, 3)",
            "sort(L)",
            "distinct(L)",
            "flatten([M, L])",
            "flatten(L.map(x, M))",
            "chunks(L, [1, 2])[?1].orValue([])",
            "L.filter(x, x != 'b')",
            "L.filter(x, x in M)",
            "L.map(x, x + '!')",
            "L.map(x, 'k')",
            "[L[?0].orValue('')]",
            "[L[?2].orValue('')]",
            "[?L[?1], 'z']",
            "[string(size(L))]",
            "(size(L) > 2 ? M : ['n'])",
            "(L.exists(x, x == 'a') ? ['y'] : M)");
    Random random = new Random(7);
    int real = 0;
    for (int i = 0; i < 400; i++) {
      String expression = lists.get(random.nextInt(lists.size()));
      for (int depth = 0; depth < 3; depth++) {
        expression =
            steps
                .get(random.nextInt(steps.size()))
                .replace("M", lists.get(random.nextInt(lists.size())))
                .replace("L", expression);
      }
      if (traced(new Expression(expression)).none()) {
        real++;
        assertThat(value(expression, SHOWN)).as(expression).isEqualTo(value(expression, REAL));
      }
    }
    assertThat(real).isGreaterThan(50);
  }

  @Test
  void aTemplateIsTracedThroughItsTextItsKeysAndItsLists() {
    Map<String, Object> with =
        Map.of(
            "text",
            "a ${result.text}",
            "key",
            Map.of("${result.text}", 1),
            "list",
            List.of("${result.?nothing}", "${result.text}"),
            "real",
            "${result.stars} $${result.text}");
    assertThat(traced(with).parts()).containsOnlyKeys("text", "key", "list");
    assertThat(traced(with).part("list").part(0).first()).isPresent();
  }
}
