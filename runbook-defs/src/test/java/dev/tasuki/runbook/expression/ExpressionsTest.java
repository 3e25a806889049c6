package dev.tasuki.runbook.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.values.error.RunbookException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ExpressionsTest {
  private static final Map<String, Object> N1 =
      new TreeMap<>(Map.of("name", "n1", "ready", true, "zone", Optional.of("a")));
  private static final Map<String, Object> N2 =
      new TreeMap<>(Map.of("name", "n2", "ready", false, "zone", Optional.empty()));
  private static final Bindings BINDINGS =
      Bindings.of(
          Map.of(
              "params",
                  new TreeMap<>(
                      Map.of(
                          "node",
                          "n1",
                          "patience",
                          Duration.ofSeconds(90),
                          "count",
                          3L,
                          "share",
                          0.5)),
              "steps",
                  new TreeMap<>(
                      Map.of(
                          "fleet",
                          new TreeMap<>(Map.of("items", List.of(N1, N2))),
                          "events",
                          Optional.empty())),
              "now", Instant.parse("2026-11-22T09:00:00Z")));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "int('71\\n') == 71",
        "int(' 71\\r\\n') == 71",
        "uint('7\\n') == 7u",
        "double('0.5\\n') == 0.5",
        "bool('true\\n')",
        "duration('60s\\n') == duration('1m')",
        "timestamp('2026-01-01T00:00:00Z\\n') == timestamp('2026-01-01T00:00:00Z')",
        "quantity('1Ki\\n') == 1024.0",
        "['1\\n', 1.5].all(one, int(one) == 1)"
      })
  void aConversionIgnoresWhiteSpaceAroundAText(String condition) {
    assertThat(Expressions.test(new Expression(condition), BINDINGS)).isTrue();
  }

  /** CEL 0.15 fails at these, so an open run would take another path when it is replayed. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "type(7) == type({})",
        "['a'].exists(x, x == ['b'].all(y, y.matches(params.missing)))"
      })
  void whatWasFalseInTheReleasesStaysFalse(String condition) {
    assertThat(Expressions.test(new Expression(condition), BINDINGS)).isFalse();
  }

  @Test
  void aRunUnderOlderRulesStillFailsAtAFinalNewline() {
    Expression count = new Expression("int('71\\n')");
    Bindings older = new Bindings(BINDINGS.variables(), true, false, false);

    assertThat(Expressions.evaluate(count, BINDINGS)).isEqualTo(71L);
    assertThatThrownBy(() -> Expressions.evaluate(count, older)).hasMessageContaining("71");
    assertThatThrownBy(() -> Expressions.evaluate(new Expression("int('7\\n1')"), BINDINGS))
        .isInstanceOf(RunbookException.class);
  }

  @Test
  void aStepIsFoundHoweverItIsNamedBesideAnother() {
    Bindings two = Bindings.of(Map.of("steps", new TreeMap<>(Map.of("a", 1L, "b", 2L))));
    for (String other :
        List.of(
            "steps['b'] == 2",
            "steps.?b.hasValue()",
            "steps[?'b'].hasValue()",
            "has(steps.b)",
            "!has(steps.c)",
            "'b' in steps",
            "size(steps) == 2",
            "['b'].all(k, steps[k] == 2)",
            ".steps.b == 2",
            "{'k': steps.b}.k == 2",
            "[steps].all(steps, steps.b == 2)")) {
      assertThat(Expressions.test(new Expression("steps.a == 1 && " + other), two))
          .as(other)
          .isTrue();
    }
  }

  private static Object evaluate(String text) {
    return Expressions.evaluate(new Expression(text), BINDINGS);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "size(steps.fleet.items.filter(n, !n.ready)) * 2 <= size(steps.fleet.items)",
        "1 < 2.5 && params.count > params.share",
        "params.patience == duration('90s')",
        "now - timestamp('2026-11-22T08:00:00Z') == duration('1h')",
        "steps.events.recent.orValue([]) == []",
        "!steps.events.hasValue()",
        "steps.fleet.items[0].zone.orValue('none') == 'a'",
        "steps.fleet.items[1].zone.orValue('none') == 'none'",
        "steps.fleet.items.map(n, n.name).join(', ') == 'n1, n2'",
        "compact([{'a': '', 'b': {'c': []}, 'd': 0, 'e': false, 'f': 1}], ['f']) == [{'d': 0, 'e': false}]",
        "merge({'a': 1, 'b': {'c': 2, 'd': [3]}, 'e': 4}, {'b': {'d': []}, 'e': optional.none(), 'f': 0}) == {'a': 1, 'b': {'c': 2, 'd': []}, 'f': 0}",
        "compact({'at': timestamp(0), 'names': ['']}, []) == {'names': ['']}",
        "listed(['a', 'b'], 'none') == 'a, b' && listed([], 'none') == 'none'",
        "listed('a; b', 'none') == 'a; b' && listed('', 'none') == 'none'",
        "unlessBrief(duration('1m'), '20s') == duration('20s')",
        "unlessBrief(duration('59.9s'), '20s') == duration('5s')",
        "unlessBrief(params.patience, '15m', '1m') == duration('15m')",
        "unlessBrief(duration('5s'), '15m', '1m') == duration('1m')",
        "min([params.patience, duration('1m')]) == duration('1m')",
        "min([params.patience, duration('2m')]) == duration('90s')",
        "uuid('') == 'd41d8cd9-8f00-3204-a980-0998ecf8427e' && uuid('a:b') != uuid('a:c')",
        "lastDay(timestamp('2026-12-22T14:59:59Z'), 30, 'Asia/Tokyo') == '2027-01-20'",
        "lastDay(timestamp('2026-12-22T15:00:00Z'), 30, 'Asia/Tokyo') == '2027-01-21'",
        "cel.bind(down, steps.fleet.items.filter(n, !n.ready), size(down) == 1 && down[0].name == 'n2')",
        "cel.bind(zone, steps.fleet.items[1].zone, zone.orValue('none')) == 'none'",
        "cel.bind(a, 1, cel.bind(a, a + 1, [1, 2].map(n, cel.bind(b, n * a, b + b)))) == [4, 8]",
        "fill('{1}: {0}, {2}', '{1}$1', params.count, steps.fleet.items[0].zone) == '3: {1}$1, a'",
        "toJson([{'b': 1, 'a': true}]) == '[{\"a\":true,\"b\":1}]' && json(toJson('a\"b')) == 'a\"b'",
        "take([1, 2, 3], 2) == [1, 2] && take([1], 2) == [1] && take([], 2) == []",
        "quantity('1Ki') == 1024.0 && quantity('250m') == 0.25",
        "chunks([1, 2, 3, 4, 5, 6], [1, 2]) == [[1], [2, 3], [4, 5], [6]]"
      })
  void whatTheLanguagePromisesHolds(String condition) {
    assertThat(Expressions.test(new Expression(condition), BINDINGS)).isTrue();
  }

  @Test
  void keysOfMapsAreTemplatesToo() {
    assertThat(
            Expressions.renderTree(
                Map.of("labels", Map.of("on-${params.node}", "yes", "$${x}", "no", "plain", 1L)),
                BINDINGS))
        .isEqualTo(Map.of("labels", Map.of("on-n1", "yes", "${x}", "no", "plain", 1L)));
    assertThat(References.ofTemplates(Map.of("${steps.fleet.items[0].name}", "x")))
        .containsExactly(new Reference("steps", "fleet"));
    assertThatThrownBy(
            () -> Expressions.renderTree(Map.of("n1", "a", "${params.node}", "b"), BINDINGS))
        .hasMessageContaining("\"n1\" is a key here already");
  }

  @Test
  void valuesComeBackAsPlainJava() {
    assertThat(evaluate("params.count")).isEqualTo(3L);
    assertThat(evaluate("params.patience + duration('30s')")).isEqualTo(Duration.ofMinutes(2));
    assertThat(evaluate("{'b': 1, 'a': [1.5]}"))
        .isEqualTo(new TreeMap<>(Map.of("a", List.of(1.5), "b", 1L)));
    assertThat(evaluate("steps.events")).isEqualTo(Optional.empty());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "params.nod",
        "foo",
        "1 +",
        "'a' + 1",
        "null",
        "b'x'",
        "1 / 0",
        "steps.fleet.items[7]",
        "duration('1 day')",
        "quantity('1 GB')",
        "chunks([1], [0])",
        "cel.bind(a, 1, a) + a",
        "cel.bind(l, '0123456789abcdef'.split(''), l.map(a, l.map(b, l.map(c, l.map(d, 1)))))",
        "take([1], -1)",
        "unlessBrief(duration('5s'), '20')",
        "unlessBrief(duration('5m'), '20s', 'soon')",
        "fill('{1}', 1)",
        "fill('{0}', [1])",
        "lastDay(timestamp('2026-12-22T15:00:00Z'), 30, 'Tokyo')",
        "toJson(steps.fleet.items[1].zone)",
        "listed([dyn(1)], 'none')",
        "'a'.matches('(')",
        ""
      })
  void whatHasNoValueIsSaidSoAndNothingElseIsThrown(String text) {
    assertThatThrownBy(() -> evaluate(text))
        .isInstanceOf(RunbookException.class)
        .hasMessageContaining("\"" + text + "\"");
  }

  @Test
  void workIsBounded() {
    String ten = "[0,0,0,0,0,0,0,0,0,0]";
    String loops =
        "%s.all(a, %s.all(b, %s.all(c, %s.all(d, %s.all(e, true)))))"
            .formatted(ten, ten, ten, ten, ten);
    assertThatThrownBy(() -> evaluate(loops)).hasMessageContaining("more than 50000 rounds");
    assertThatThrownBy(() -> evaluate("1" + " + 1".repeat(5_000)))
        .isInstanceOf(RunbookException.class);
    assertThatThrownBy(() -> evaluate("(".repeat(3_000) + "1" + ")".repeat(3_000)))
        .isInstanceOf(RunbookException.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'zone ' + steps.fleet.items[0].zone",
        "steps.fleet.items[0].zone > 'a'",
        "steps.fleet.items.all(n, n.zone.startsWith('a'))",
        "size(steps.fleet.items[1].zone) > 0"
      })
  void whereAnOlderRunMeetsAnUnopenedOptionalTheMessageSaysHowToOpenIt(String text) {
    Bindings older = new Bindings(BINDINGS.variables(), false, false, false);
    assertThatThrownBy(() -> Expressions.evaluate(new Expression(text), older))
        .hasMessageEndingWith("if one may be absent, open it: .orValue(…)");
  }

  @Test
  void aConditionThatIsNoConditionIsRefused() {
    assertThatThrownBy(() -> Expressions.test(new Expression("params.count"), BINDINGS))
        .hasMessageContaining("expected true or false");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "plain|plain",
        "node ${params.node}!|node n1!",
        "$${params.node}|${params.node}",
        "costs 5$ or $5|costs 5$ or $5",
        "${params.patience} of ${2.0 * 2.0}|1m30s of 4",
        "${'}' + \"}\"} and ${{'a': 'b'}.a}|}} and b",
        "${'a' + \"\"\"}\"\"\"} x|a} x"
      })
  void templatesBecomeText(String template, String expected) {
    assertThat(Expressions.text(new Template(template), BINDINGS)).isEqualTo(expected);
    assertThat(Expressions.render(new Template(template), BINDINGS)).isEqualTo(expected);
  }

  @Test
  void aTemplateThatIsOneExpressionKeepsItsType() {
    assertThat(Expressions.render(new Template("${params.count}"), BINDINGS)).isEqualTo(3L);
    assertThat(Expressions.render(new Template("${params.patience}"), BINDINGS))
        .isEqualTo(Duration.ofSeconds(90));
    assertThat(Expressions.render(new Template(" ${params.count}"), BINDINGS)).isEqualTo(" 3");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "x ${steps.fleet.items}",
        "x ${steps.fleet}",
        "x ${steps.events}",
        "${",
        "${}",
        "${'}"
      })
  void aTemplateWithoutTextIsRefused(String template) {
    assertThatThrownBy(() -> Expressions.text(new Template(template), BINDINGS))
        .isInstanceOf(RunbookException.class);
  }

  @Test
  void aTreeIsRenderedToJsonAndEmptyOptionalsAreLeftOut() {
    Object tree =
        Map.of(
            "node", "${params.node}",
            "wait", "${params.patience}",
            "zone", "${steps.fleet.items[1].zone}",
            "other", "${steps.fleet.items[0].zone}",
            "list", List.of("a ${params.count}", 7L, true));
    assertThat(Expressions.renderTree(tree, BINDINGS))
        .isEqualTo(
            new TreeMap<>(
                Map.of(
                    "node", "n1",
                    "wait", "PT1M30S",
                    "other", "a",
                    "list", List.of("a 3", 7L, true))));
  }
}
