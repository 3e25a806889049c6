package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class UsageErrorTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          show 7f3a --wach | Did you mean: --watch | オプション「--wach」はありません
          aprove | Did you mean: approve | 「aprove」は
          open a b | "b" is not | 「b」は
          show | missing for RUN | RUN の値を指定
          runs --server | missing for --server URL | --server URL の値を指定
          runs --server a --server b | only once | 1 回だけ
          runs --output xml | use one of: text, json | 次のいずれかを指定してください: text, json
          alerts --limit many | "many" is not a valid | 「many」は
          """)
  void aMistakeIsNamedInTheLanguageOfTheTerminal(String typed, String english, String japanese) {
    CommandRun run = CommandRun.of(Map.of(), typed.split(" ", -1));

    assertThat(run.code).isEqualTo(ExitCode.WRONG_USAGE.number());
    assertThat(run.err).contains(english);
    assertThat(CommandRun.of(Map.of("LANG", "ja_JP.UTF-8"), typed.split(" ", -1)).err)
        .contains(japanese);
  }

  @ParameterizedTest
  @ValueSource(strings = {"abort 7f3a --reason x", "runs", "standing show s1"})
  void aCommandThatAsksNothingToleratesYes(String typed) {
    try (RecordingStarter starter = new RecordingStarter()) {
      var _ = starter.run((typed + " --yes").split(" ", -1));

      assertThat(starter.requests).isNotEmpty();
    }
  }
}
