package dev.tasuki.runbook.plan;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ExclusiveStepsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          vars.fix == "a"; params.on && vars.fix in ["b", "c"]; true
          vars.bad; !vars.bad; true
          vars.of.startsWith("Pod/"); vars.of.startsWith("Job/"); true
          vars.of.startsWith("a"); vars.of.startsWith("ab"); false
          vars.fix == "a" || params.on; vars.fix == "b"; false
          vars.fix != "a"; vars.fix != "b"; false
          vars.fix in ["a", "b"]; vars.fix != "a"; false
          state.copy == "done"; state.copy == "pending"; false
          """)
  void stepsAreAlternativesOnlyIfTheirConditionsCannotBothHold(
      String one, String other, boolean exclusive) {
    assertThat(ExclusiveSteps.exclude(one, other)).isEqualTo(exclusive);
    assertThat(ExclusiveSteps.exclude(other, one)).isEqualTo(exclusive);
  }
}
