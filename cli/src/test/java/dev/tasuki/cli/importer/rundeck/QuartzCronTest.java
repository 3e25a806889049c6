package dev.tasuki.cli.importer.rundeck;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.runbook.draft.NotUnderstoodException;
import dev.tasuki.runbook.trigger.CronFields;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class QuartzCronTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 05 04 ? * 1 *          | 5 4 * * SUN
          0 0 0 ? * 7              | 0 0 * * SAT
          0 0 0 ? * 1-7 *          | 0 0 * * *
          0 0 22-2 ? * fri-mon     | 0 0-2,22-23 * * SUN-MON,FRI-SAT
          0 0 0 ? * */2            | 0 0 * * SUN,TUE,THU,SAT
          0 0/15 */6 1/10 * ?      | */15 */6 */10 * *
          0 5/20 8-18/5 15 1,Jul ? | 5,25,45 8,13,18 15 JAN,JUL *
          """)
  void aScheduleKeepsItsTimes(String quartz, String unix) {
    assertThat(QuartzCron.of(quartz).unix()).isEqualTo(unix);
    assertThat(CronFields.of(unix).eitherDay()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0 0 0 L * ?", "0 0 0 15W * ?", "0 0 0 ? * 6L", "0 0 0 ? * MON#2", "0 0 0 ? * 0",
        "0/30 * * ? * *", "0 0 0 1 1 ? 2031", "0 0 0 1 * MON", "0 0 * * *", "0 0/0 0 ? * *"
      })
  void aScheduleWithoutAnEquivalentIsNotApproximated(String quartz) {
    assertThatThrownBy(() -> QuartzCron.of(quartz)).isInstanceOf(NotUnderstoodException.class);
  }
}
