package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No text for users exists in one language only. */
class TwoLanguagesTest {
  private static final Path MODULES = Path.of("..");
  private static final String ENGLISH = "_en.properties";
  private static final Pattern HOLE = Pattern.compile("\\{[+]?([0-9])");

  /** Where a handler says what would happen. */
  private static final Pattern EFFECT =
      Pattern.compile("(?:(?:effects|lines|shown)\\.add\\(|\\beffect = )[^;]*;");

  private static final Pattern TEXT = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*)\"");

  private static List<Path> files(Path root, String end) throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
      return all.filter(file -> file.toString().endsWith(end)).sorted().toList();
    }
  }

  private static List<Path> texts(String end) throws IOException {
    List<Path> texts = new ArrayList<>();
    for (String module : List.of("libs/texts", "libs/values", "cli")) {
      texts.addAll(files(MODULES.resolve(module + "/src/main/resources"), end));
    }
    return texts;
  }

  private static Properties read(Path file) throws IOException {
    Properties properties = new Properties();
    try (Reader reader = Files.newBufferedReader(file)) {
      properties.load(reader);
    }
    return properties;
  }

  private static Set<String> holes(String text) {
    Set<String> holes = new TreeSet<>();
    Matcher hole = HOLE.matcher(text);
    while (hole.find()) {
      holes.add(hole.group(1));
    }
    return holes;
  }

  @Test
  void everyEnglishTextHasAJapaneseOneThatSaysNoMoreThanIsGiven() throws IOException {
    List<Path> all = texts(ENGLISH);
    assertThat(all).hasSizeGreaterThan(10);
    for (Path file : all) {
      Properties english = read(file);
      Properties japanese =
          read(
              file.resolveSibling(
                  file.getFileName().toString().replace(ENGLISH, "_ja.properties")));
      assertThat(japanese.keySet()).as(file.toString()).isEqualTo(english.keySet());
      for (String key : english.stringPropertyNames()) {
        assertThat(holes(english.getProperty(key)))
            .as(file + ": " + key)
            .containsAll(holes(japanese.getProperty(key)));
      }
    }
  }

  @Test
  void whatAHandSaysThatItWouldDoHasAJapaneseSentence() throws IOException {
    StringBuilder sentences = new StringBuilder();
    for (Path file : texts(ENGLISH)) {
      if (file.toString().contains("/message/")) {
        sentences.append(Files.readString(file));
      }
    }
    String known = sentences.toString();
    List<String> unknown = new ArrayList<>();
    int seen = 0;
    for (Path file : files(MODULES.resolve("activities/src/main/java"), ".java")) {
      String code = Files.readString(file).replaceAll("\"\\s*\\+\\s*\"", "");
      boolean says = !file.toString().contains("/slack/");
      Matcher effects = EFFECT.matcher(says ? code : "");
      while (effects.find()) {
        Matcher text = TEXT.matcher(effects.group());
        while (text.find()) {
          for (String part : text.group(1).split("%[sd]", -1)) {
            seen++;
            String words = part.replace("\\\"", "\"").replace("changes nothing: ", "").strip();
            if (words.split(" ", -1).length >= 3 && !known.contains(words)) {
              unknown.add(file.getFileName() + ": " + words);
            }
          }
        }
      }
    }
    assertThat(seen).isGreaterThan(50);
    assertThat(unknown).as("add them to sentences_en and sentences_ja").isEmpty();
  }

  @Test
  void bothReadmesHaveTheSameLinksCommandsAndNumberOfItems() throws IOException {
    String english =
        Files.readString(MODULES.resolve("README.md")).replace("README.ja.md", "README.md");
    String japanese = Files.readString(MODULES.resolve("README.ja.md")).replace(".ja.md", ".md");
    for (String what : List.of("]\\([^)]+", "(?m)^\\./tasuki \\w+", "(?m)^(#+|-|\\|) ")) {
      assertThat(found(what, japanese)).as(what).isNotEmpty().isEqualTo(found(what, english));
    }
  }

  private static List<String> found(String pattern, String text) {
    return Pattern.compile(pattern)
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .sorted()
        .toList();
  }

  /** A denial is 却下, a held run 保留中, a dry run ドライラン. */
  @Test
  void oneThingHasOneJapaneseWord() throws IOException {
    for (Path file : texts("_ja.properties")) {
      assertThat(found("否認|(?<![時のは])停止中|予行|題名|代役|クラスタ(?!ー)", Files.readString(file)))
          .as(file.toString())
          .isEmpty();
    }
  }
}
