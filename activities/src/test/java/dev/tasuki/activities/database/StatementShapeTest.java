package dev.tasuki.activities.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StatementShapeTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "'hush'",
        "'a''hush'",
        "E'a\\'hush'",
        "'a\\' or b = 'hush'",
        "'cut off hush",
        "4711",
        "-1.4711e+4711",
        "0x4711",
        "x'4711'",
        "1 /* hush */",
        "1 /* cut off hush",
        "1 /* /* a */ hush */",
        "1 /* ' */ or b = 'hush'",
        "1 -- it's hush\n or b = 'hush'",
        "1; set role hush",
        "_utf8'hush'"
      })
  void noValueOrCommentStays(String value) {
    String statement = "select * from t1 where a = " + value;
    assertThat(List.of(StatementShape.ofPostgres(statement), StatementShape.ofMysql(statement)))
        .allSatisfy(shape ->
            assertThat(shape.text())
                .startsWith("select * from t1 where a =")
                .doesNotContain("hush", "4711"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "$$hush$$",
        "$a$ $$ hush $a$",
        "$a$ $A$ hush $a$",
        "$札$hush$札$",
        "$$cut off hush",
        "a # 'b\nhush'",
        "U&'hush'"
      })
  void theQuotesOfPostgresAreKnown(String value) {
    assertThat(StatementShape.ofPostgres("select " + value).text()).doesNotContain("hush");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"\"hush\"", "\"a\\\"hush\"", "1 # hush", "1--'a\nhush'", "/*! '*/ hush' */"})
  void theQuotesOfMysqlAreKnown(String value) {
    assertThat(StatementShape.ofMysql("select " + value).text()).doesNotContain("hush");
  }

  @Test
  void theTablesAndConditionsOfALongStatementAreShown() {
    StatementShape shape =
        StatementShape.ofPostgres(
            "/* app */ SELECT "
                + "u.name, ".repeat(90)
                + "u.id\nFROM \"users\" u WHERE id IN (1, 2, $3) AND paid = true;");

    assertThat(shape.shown()).isEqualTo("SELECT … FROM \"users\" u WHERE id IN (?) AND paid = ?");
    assertThat(shape.reads("users")).isTrue();
    assertThat(shape.reads("user")).isFalse();
  }
}
