package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.message.TerminalLanguage;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a person types is understood, or refused; never stored as something else. */
class TextOfArgumentsTest {
  private static final String ON_MACOS =
      "Java always reads UTF-8 on macOS, whose locale command fails if any category is missing";

  /** Prints what a JVM makes of the launcher's locale. */
  static final class Launched {
    public static void main(String[] arguments) {
      System.out.println(arguments[0].equals("再起動") + " " + TerminalLanguage.of(System.getenv()));
    }
  }

  @ParameterizedTest
  @EnabledOnOs(value = OS.LINUX, disabledReason = ON_MACOS)
  @CsvSource({
    "LANG=, en",
    "LANG=POSIX, en",
    "LANG=ja_XX.UTF-8 LC_ALL=C, en",
    "LANG=ja_XX.UTF-8, ja",
    "LC_ALL=ja_XX.UTF-8, ja",
    "LANG=ja_XX.UTF-8 LC_CTYPE=C.UTF-8, ja",
    "LANG=C.UTF-8 LC_MESSAGES=ja_XX.UTF-8, ja",
    "LANG=C.UTF-8 LC_TIME=xx_XX.UTF-8, en"
  })
  void aLocaleThatIsNotInstalledKeepsItsLanguageAndArgumentsAreReadAsUtf8(
      String variables, String language) throws Exception {
    // The bytes of the argument must not depend on the locale of this JVM.
    String script =
        "export %s; . ../dist/src/main/archive/lib/java.sh; exec \"$@\" \"$(printf '%s')\""
            .formatted(variables, "\\345\\206\\215\\350\\265\\267\\345\\213\\225");
    ProcessBuilder shell =
        new ProcessBuilder(
            "sh",
            "-c",
            script,
            "sh",
            System.getProperty("java.home") + "/bin/java",
            Launched.class.getName());
    shell.environment().keySet().retainAll(List.of("PATH"));
    shell.environment().put("CLASSPATH", System.getProperty("java.class.path"));

    byte[] out = shell.start().getInputStream().readAllBytes();

    assertThat(new String(out, StandardCharsets.UTF_8)).isEqualTo("true " + language + "\n");
  }

  @Test
  void anArgumentThatCouldNotBeReadIsRefusedAndNothingIsSent() {
    CommandRun english =
        CommandRun.of(Map.of(), "start", "node-replace", "--reason", "\uFFFD\uFFFD\uFFFD");
    assertThat(english.code).isEqualTo(ExitCode.WRONG_USAGE.number());
    assertThat(english.err).contains("could not be read", "Nothing was sent", "same encoding");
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
