package dev.tasuki.starter.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HiddenIdsTest {
  private static final String CHILD = "db-fix:prod:abcdefghij:check";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          held by db-fix:prod:abcdefghij: waits  | held by -: waits
          "a\\ndb-fix:prod:abcdefghij"           | "a\\n-"
          "db\\\\-fix\\\\:prod\\\\:abcdefghij"   | "-"
          db-fix:prod:abcdefghij:check, of db-fix:prod:abcdefghij | db-fix:prod:abcdefghij:check, of -
          """)
  void theIdOfAHiddenRunIsTakenOutHoweverItIsEscaped(String text, String shown) {
    assertThat(RunViewers.withoutIds(text, CHILD::equals)).isEqualTo(shown);
  }
}
