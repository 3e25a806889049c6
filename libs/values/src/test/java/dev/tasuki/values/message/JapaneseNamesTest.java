package dev.tasuki.values.message;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One thing has one Japanese name. */
class JapaneseNamesTest {
  private static final Path BUNDLES =
      Path.of("../../libs/texts/src/main/resources/dev/tasuki/texts");

  /** English words that mean one thing in Slack and another in the console. */
  private static final Set<String> AMBIGUOUS =
      Set.of(
          "",
          "also",
          "answer",
          "change",
          "close",
          "denied",
          "done",
          "form",
          "on",
          "open",
          "refused",
          "review",
          "run",
          "since",
          "standing approvals",
          "training");

  @Test
  void whatSlackAndTheConsoleCallAlikeInEnglishTheyCallAlikeInJapanese() {
    Map<String, Set<String>> slack = names("chat", "dialog");
    Map<String, Set<String>> console = names("web", "view", "asked");
    slack.keySet().retainAll(console.keySet());
    slack.keySet().removeAll(AMBIGUOUS);
    // Slack's log lines are nouns where the console's are sentences.
    slack.keySet().removeIf(english -> english.endsWith(" by"));
    assertThat(slack).hasSizeGreaterThan(50);

    slack.forEach(
        (english, japanese) -> japanese.removeAll(console.getOrDefault(english, Set.of())));
    slack.values().removeIf(Set::isEmpty);
    assertThat(slack).as("names that only Slack uses").isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "ブレークグラス, 緊急承認",
    "所見, 検出内容",
    "暫定措置, 一時措置",
    "発生中の障害, 現在の障害",
    "事前チェック, 夜間点検",
    "あなたへの依頼, あなたの対応待ち",
    "次の候補, 次の提案",
    "指揮者, インシデントコマンダー",
    "証拠, 証跡",
    "スターター, starter",
    "このワーカー, この worker",
    "ワーカーが, worker が"
  })
  void noTextUsesASynonym(String synonym, String name) throws IOException {
    try (Stream<Path> files = Files.walk(BUNDLES)) {
      assertThat(files.filter(file -> file.toString().endsWith("_ja.properties")))
          .isNotEmpty()
          .flatMap(Files::readAllLines)
          .filteredOn(line -> line.contains(synonym))
          .as("write %s", name)
          .isEmpty();
    }
  }

  /** The Japanese names of each English one. */
  private static Map<String, Set<String>> names(String... files) {
    Map<String, Set<String>> names = new TreeMap<>();
    for (String file : List.of(files)) {
      Properties english = labels(file + "_en");
      Properties japanese = labels(file + "_ja");
      for (String key : english.stringPropertyNames()) {
        names
            .computeIfAbsent(bare(english.getProperty(key)), _ -> new TreeSet<>())
            .add(bare(japanese.getProperty(key)).replaceAll("[ の]|を|(する|しました|件)$", ""));
      }
    }
    return names;
  }

  /** Without arguments, markup and punctuation. */
  private static String bare(String label) {
    return label
        .replaceAll("\\{([^{}]|\\{[^{}]*})*}|[*…:.,·()。、（）✓]", "")
        .replaceAll("\\s+", " ")
        .strip()
        .toLowerCase(Locale.ROOT);
  }

  private static Properties labels(String name) {
    return Bundles.read(Bundles.class, "/dev/tasuki/texts/label/" + name + ".properties");
  }
}
