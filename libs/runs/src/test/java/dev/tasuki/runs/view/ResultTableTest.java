package dev.tasuki.runs.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ResultTableTest {
  private static String csv(Object... items) {
    return ResultTable.named(Map.of("rows", List.of(items)), "rows").csv();
  }

  @Test
  void theKeysOfAllItemsAreItsColumns() {
    assertThat(csv(Map.of("host", "a \"1\",\n2"), Map.of("free", -5), Map.of("host", List.of(1))))
        .isEqualTo(
            "\uFEFF\"host\",\"free\"\r\n\"a \"\"1\"\",\n2\",\"\"\r\n\"\",-5\r\n\"[1]\",\"\"\r\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"=1+1", "+1", "-1+1", "@SUM(A1)", "\t=1", "  =1", "\n=1", "＝1", "\u3000＋1"})
  void aSpreadsheetComputesNoCellAndNoHeading(String formula) {
    String field = "\"'" + formula + "\"\r\n";

    assertThat(csv(Map.of(formula, formula))).isEqualTo("\uFEFF" + field + field);
  }

  @Test
  void aFormulaDoesNotHideBehindAControlSequence() {
    assertThat(csv("\u001b[31m=1")).endsWith("\"'=1\"\r\n");
  }

  @Test
  void onlyListsWithItemsAreTables() {
    Map<String, Object> outputs = Map.of("hosts", List.of("a"), "none", List.of(), "count", 1);

    assertThat(ResultTable.of(outputs))
        .containsExactly(new ResultTable("hosts", List.of("hosts"), List.of(List.of("a"))));
    assertThat(ResultTable.others(outputs)).containsOnlyKeys("none", "count");
    assertThatThrownBy(() -> ResultTable.named(outputs, "count"))
        .hasMessageContaining("its lists are: hosts");
  }
}
