package dev.tasuki.runbook.expression;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.type.Kept;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.Values;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An expression passes nulls and large numbers on, or its value counts as altered. */
final class ExactValuesTest {
  private static final String GIVEN =
      """
      {"tiers":[100,null,300],"owner":null,"id":12345678901234567890,"next":12345678901234567891,
       "amount":12345678901234567.89,"small":0.0001,"rows":[{"a":null,"b":[null]}]}
      """;

  /** As a run has it after a continuation. */
  private static final Bindings STORED =
      Bindings.of(
          Map.of(
              "x",
              Kept.read(
                  Json.read(
                      Json.write(
                          Kept.write(
                              Values.fromJson(
                                  Json.read(GIVEN, Object.class), new ValueType.Dyn()))),
                      Object.class))));

  private static String written(String expression, Bindings bindings) {
    return Json.write(Expressions.renderTree("${" + expression + "}", bindings));
  }

  private static Optional<Alteration.Kind> alteration(String expression) {
    return new AlterationTracer(STORED, Alterations.NONE, false, true)
        .of(new Expression(expression))
        .first()
        .map(Alteration::kind);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          x.tiers | [100,null,300]
          x.?tiers.orValue([]) | [100,null,300]
          x["tiers"] | [100,null,300]
          has(x.tiers) ? x.tiers : [] | [100,null,300]
          cel.bind(all, x, {"a": [all.tiers]}) | {"a":[[100,null,300]]}
          x.rows.filter(row, has(row.b)) + [] | [{"a":null,"b":[null]}]
          x.rows.map(row, row.b) | [[null]]
          merge(x.rows[0], {"c": 1}) | {"a":null,"b":[null],"c":1}
          merge({"a": 1}, x.rows[0]) | {"a":null,"b":[null]}
          compact(x.rows[0], []) | {"b":[null]}
          withoutNulls(x.rows) | [{"b":[]}]
          withoutNulls(x.tiers).map(one, one * 2) | [200,600]
          toJson(x.tiers) | "[100,null,300]"
          json(toJson(x)).rows | [{"a":null,"b":[null]}]
          [has(x.owner), "owner" in x] | [false,false]
          x.?owner.orValue("nobody") | "nobody"
          [x.id, x.amount] | [12345678901234567890,12345678901234567.89]
          toJson(x.id) + string(x.amount) | "1234567890123456789012345678901234567.89"
          fill("{0}", x.id) | "12345678901234567890"
          string(x.small) | "0.0001"
          json("[1e400, -0.0, 0.10000000000000001]") | [1E+400,-0.0,0.10000000000000001]
          uint("12345678901234567890") | 12345678901234567890
          [x.id == x.next, x.id in [x.id], x.amount > 5] | [false,true,true]
          double(x.amount) * 0.0 | 0.0
          """)
  void whatIsPassedOnIsWrittenAsItWasGiven(String expression, String json) {
    assertThat(written(expression, STORED)).isEqualTo(json);
    assertThat(alteration(expression)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          x.tiers[1] | 300 | WITHOUT_NULLS
          size(x.tiers) | 2 | WITHOUT_NULLS
          x.tiers + [1] | [100,300,1] | WITHOUT_NULLS
          x.tiers.map(one, one * 2) | [200,600] | WITHOUT_NULLS
          x.tiers.filter(one, one > 100) | [300] | WITHOUT_NULLS
          x.tiers.all(one, one > 0) | true | WITHOUT_NULLS
          flatten([x.tiers]) | [100,300] | WITHOUT_NULLS
          cel.bind(all, x.tiers, all) | [100,300] | WITHOUT_NULLS
          sum(x.tiers) | 400 | WITHOUT_NULLS
          json("[1,null]") + [2] | [1,2] | WITHOUT_NULLS
          -x.amount | -1.2345678901234568E16 | ROUNDED
          max([x.id]) | 1.2345678901234567E19 | ROUNDED
          """)
  void whatIsComputedHasAValueThatCountsAsAltered(
      String expression, String json, Alteration.Kind kind) {
    assertThat(written(expression, STORED)).isEqualTo(json);
    assertThat(alteration(expression)).contains(kind);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          x.rows | [{"b":[]}]
          toJson(x.tiers) | "[100,300]"
          merge({"a": 1}, x.rows[0]) | {"a":1,"b":[]}
          json("12345678901234567890") + 0 | -6101065172474983726
          fill("{0} {1}", x.small, string(x.small)) | "1.0E-4 1.0E-4"
          """)
  void aRunUnderOlderRulesReplaysWithTheValuesThatItHad(String expression, String json) {
    assertThat(written(expression, new Bindings(STORED.variables(), true, true, false)))
        .isEqualTo(json);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          x.other; true
          x["other"].deeper; true
          x.owner; true
          [x][0]["other"]; true
          {"a": 1}["other"]; true
          x.?other.value(); true
          x.?other + 1; true
          false || size(x.other) > 1 ? 1 : 2; true
          false || x.?other + 1 > 1 ? 1 : 2; true
          int("many"); false
          {"gold": 1}[string(x.small)]; false
          """)
  void anAbsentValueIsToldFromOneThatDoesNotFit(String expression, boolean absent) {
    assertThatThrownBy(() -> written(expression, STORED))
        .isInstanceOfSatisfying(
            RunbookException.class,
            e -> assertThat(Expressions.lacksValue(e, expression)).as("%s", e).isEqualTo(absent));
  }
}
