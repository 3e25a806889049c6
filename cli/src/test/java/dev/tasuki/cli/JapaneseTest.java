package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.message.TerminalLanguage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Model.CommandSpec;

class JapaneseTest {
  private static final Map<String, String> JAPANESE = Map.of("LANG", "ja_JP.UTF-8");

  @Test
  void everyCommandOptionAndParameterIsExplainedInJapanese() {
    List<String> english = new ArrayList<>();
    collect(CommandHelp.root(Locale.JAPANESE).spec(), english);
    assertThat(english).isEmpty();
  }

  @Test
  void theHelpOfACommandIsShownInJapanese() {
    CommandRun run = CommandRun.of(JAPANESE, "start", "--help");
    assertThat(run.code).isZero();
    assertThat(run.out).contains("使い方:").contains("理由。実行の記録に残ります。");
  }

  @Test
  void theStrongestVariableOfTheShellDecides() {
    assertThat(TerminalLanguage.of(Map.of("LANG", "ja_JP.UTF-8", "LC_ALL", "C")))
        .isEqualTo(Locale.ENGLISH);
    assertThat(TerminalLanguage.of(Map.of("LANG", "en_US.UTF-8", "LC_MESSAGES", "ja_JP.UTF-8")))
        .isEqualTo(Locale.JAPANESE);
    assertThat(TerminalLanguage.of(Map.of())).isEqualTo(Locale.ENGLISH);
  }

  @Test
  void problemsAreToldToPeopleInJapaneseAndToProgramsInEnglish(@TempDir Path folder)
      throws IOException {
    String file = Files.writeString(folder.resolve("a.yaml"), "runbook: a\ntitel: A\n").toString();
    CommandRun run = CommandRun.of(JAPANESE, "check", file);
    assertThat(run.out)
        .contains(
            "a.yaml:2:1: エラー[TSK104]: ランブックに「titel」というキーはありません\n", "  ヒント: 「title」の間違いではありませんか？\n")
        .endsWith("件\n");
    assertThat(CommandRun.of(JAPANESE, "check", "--output", "json", file).out)
        .isEqualTo(CommandRun.of(Map.of(), "check", "--output", "json", file).out)
        .contains("did you mean");
  }

  private static void collect(CommandSpec command, List<String> english) {
    String name = command.qualifiedName();
    note(name, command.usageMessage().description(), english);
    command.options().forEach(o -> note(name + " " + o.longestName(), o.description(), english));
    command
        .positionalParameters()
        .forEach(p -> note(name + " " + p.paramLabel(), p.description(), english));
    command.subcommands().values().forEach(sub -> collect(sub.getCommandSpec(), english));
  }

  private static void note(String what, String[] description, List<String> english) {
    String text = String.join(" ", description);
    if (text.codePoints().noneMatch(point -> point >= 0x3040)) {
      english.add(what + ": " + text);
    }
  }
}
