package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** What a person types is understood, or refused; never stored as something else. */
class TextOfArgumentsTest {
  private static final String ON_MACOS =
      "Java always reads UTF-8 on macOS, whose locale command fails if any category is missing";
  private static final String SCRIPT =
      ". ../dist/src/main/archive/lib/java.sh; locale charmap 2>/dev/null; printf '%s\\n' \"${LC_MESSAGES:-$LANG}\"";

  private static List<String> launched(Map<String, String> locale)
      throws IOException, InterruptedException {
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", SCRIPT).redirectErrorStream(true);
    shell
        .environment()
        .keySet()
        .removeIf(name -> name.startsWith("LC_") || name.startsWith("LANG"));
    shell.environment().putAll(locale);
    shell.environment().putIfAbsent("LANG", "");
    Process process = shell.start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).isZero();
    return out.lines().toList();
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = ON_MACOS)
  void theLauncherReadsUtf8WhereTheLocaleIsMissingOrNotThere() throws Exception {
    assertThat(launched(Map.of())).startsWith("UTF-8");
    assertThat(launched(Map.of("LC_ALL", "C"))).containsExactly("UTF-8", "C");
    assertThat(launched(Map.of("LANG", "POSIX"))).startsWith("UTF-8");
    assertThat(launched(Map.of("LC_ALL", "xx_XX.UTF-8"))).startsWith("UTF-8");
    assertThat(launched(Map.of("LANG", "xx_XX.UTF-8"))).startsWith("UTF-8");
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = ON_MACOS)
  void theLanguageStaysThatOfTheLocaleThatIsNotThere() throws Exception {
    assertThat(launched(Map.of("LC_ALL", "ja_XX.UTF-8"))).containsExactly("UTF-8", "ja_XX.UTF-8");
    assertThat(launched(Map.of("LANG", "ja_XX.UTF-8"))).containsExactly("UTF-8", "ja_XX.UTF-8");
  }

  @Test
  void anArgumentThatCouldNotBeReadIsRefusedAndNothingIsSent() {
    CommandRun english =
        CommandRun.of(Map.of(), "start", "node-replace", "--reason", "\uFFFD\uFFFD\uFFFD");
    assertThat(english.code).isEqualTo(ExitCode.WRONG_USAGE.number());
    assertThat(english.err).contains("could not be read", "Nothing was sent", "LC_ALL=C.UTF-8");
    CommandRun japanese = CommandRun.of(Map.of("LANG", "ja_JP.UTF-8"), "check", "\uFFFD.yaml");
    assertThat(japanese.err).contains("引数", "何も送信していません");
  }

  @Test
  void runbooksAreFoundHoweverTheWordsAreTyped() {
    for (String words : List.of("ﾉｰﾄﾞ 交換", "ノード　交換", "Ｎｏｄｅ", "auto scaling", "ＮｏｔＲｅａｄｙ")) {
      assertThat(CommandRun.of(Map.of("LANG", "ja_JP.UTF-8"), "runbooks", words).out)
          .as(words)
          .contains("node-replace", "NotReady が続くノードの交換");
    }
    assertThat(CommandRun.of(Map.of(), "runbooks", "node").out)
        .contains("Replace a node that stays NotReady");
  }
}
