package dev.tasuki.runbook.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.values.problem.CauseText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OptionalOperandsTest {
  private static final Bindings ROW =
      Bindings.of(
          Map.of(
              "row",
              new TreeMap<String, Object>(
                  Map.of(
                      "name",
                      "n1",
                      "zone",
                      Optional.of("a"),
                      "pods",
                      Optional.of(3L),
                      "ready",
                      Optional.of(true),
                      "ports",
                      Optional.of(List.of(80L, 443L)),
                      "labels",
                      Optional.of(Map.of("team", "shop")),
                      "twice",
                      Optional.of(Optional.of(2L)),
                      "gone",
                      Optional.empty()))));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "row.name + row.zone == 'n1a'",
        "row.pods * row.twice > 5",
        "row.ready",
        "row.ports.orValue([])[0] == 80",
        "row.ready && !(!row.ready)",
        "row.ready ? true : false",
        "row.zone == 'a' && !(row.zone != 'a')",
        "row.zone in ['a', 'b']",
        "'a' in [row.name, row.gone, row.zone]",
        "443 in row.ports",
        "row.ports.exists(p, p == 80)",
        "size(row.ports) == 2 && row.ports[0] == 80",
        "row.labels.team.startsWith('sh')",
        "[row.name, row.zone].join('/') == 'n1/a'",
        "sum([row.pods, 1]) == 4",
        "{row.zone: 1}[row.zone] == 1",
        "string(row.pods) == '3'",
        "size([row].filter(r, r.ready)) == 1"
      })
  void anOptionalCountsAsItsValueWhereThatIsNeeded(String condition) {
    assertThat(Expressions.test(new Expression(condition), ROW)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "row.gone.or(row.zone).orValue('b')",
        "row.zone == optional.of('a')",
        "row.gone == optional.none()",
        "row.gone != 'a'",
        "row.zone.optMap(z, z + 'b')",
        "row.twice.value().hasValue()",
        "row.gone.?x[?0]",
        "[?row.gone, ?row.zone]",
        "{?'a': row.gone, 'b': row.zone}",
        "optional.unwrap([row.gone, row.zone])",
        "[row].map(r, r.gone) + [row.zone]",
        "size([row.gone])",
        "type(row.zone) == optional_type",
        "type(row.name) == string",
        "row.map(key, key)",
        "row.missing > 1 || true",
        "strings.quote(row.name)",
        "size(bytes(row.name))",
        "dyn(null) == null",
        "uint(1) + 2u",
        "row.zone in [optional.of('a')]",
        "[0, 1].exists(n, 1 / n == 1)",
        "true ? row.gone : row.zone"
      })
  void whatWorksUnderTheOlderRulesGivesTheSameValue(String text) {
    Expression expression = new Expression(text);
    assertThat(Expressions.evaluate(expression, ROW))
        .isEqualTo(
            Expressions.evaluate(expression, new Bindings(ROW.variables(), false, false, false)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"row.gone", "row.name + row.gone", "row.gone.all(n, n)", "[row.gone].join()"})
  void anAbsentValueIsMarkedInAReportAndNeverGuessedForAnInput(String text) {
    Template template = new Template("${row.zone}-${" + text + "}");

    assertThat(Expressions.report(template, ROW)).isEqualTo("a-(?)");
    assertThatThrownBy(() -> Expressions.renderTree(template.text(), ROW))
        .hasMessageContaining("a value in it is absent")
        .satisfies(
            e -> assertThat(CauseText.message(e).in(Locale.JAPANESE)).doesNotContain("absent"));
  }

  @Test
  void aReportHidesNoOtherMistake() {
    assertThatThrownBy(() -> Expressions.report(new Template("${row.pods / 0}"), ROW))
        .hasMessageContaining("by zero");
  }
}
