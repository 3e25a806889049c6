package dev.tasuki.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.testing.Modules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What users read has the words of the glossary, and not the ones that they replaced. Only words
 * without an ordinary meaning here are searched for: "question", "call" and "look" need a reviewer.
 */
final class WordsTest {
  private static final Path HOME = Path.of(System.getProperty("tasuki.home", "../.."));

  private static final Pattern REPLACED =
      Pattern.compile(
          "(?i)\\b((the|a|its|no|each|own|whose) hand|hands(?! (\\w+ ){0,3}(over|on|to|out)\\b)"
              + "|mend(s|ed|ing)?|troubles?|ill|heirs?|debts?|leftovers|(a|the|no) leftover|rotas?"
              + "|(?-i:[Tt]odos?)|stand-ins?|outside (news|duty|duties))\\b"
              + "|指揮者|証拠|残存物|続報|スタンドイン|事前の確認なし");

  /** Names keep working whatever words they have: code, templates, links, keys and ids. */
  private static final Pattern NAME =
      Pattern.compile(
          "`[^`]*`|\\$\\{[^}]*}|\\]\\([^)]*\\)|\\w[-\\w]*([./_@]\\w[-\\w]*)+"
              + "|(?<![-\\w])(?!(?i)stand-ins?\\b(?![-.]\\w))\\w+(-\\w+)+|\\w+=");

  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
  private static final Pattern KEY_OR_COMMENT = Pattern.compile("(?m)^(#.*|[^=\\s]+=)");

  /** In YAML: a key, a value of one word, a list of such values, and an expression. */
  private static final Pattern YAML_NAME =
      Pattern.compile(
          "(?m)\\b(when|assert|until|give-up|former\\w*): .*"
              + "|(?<![-.\\w])(?=[-.\\w]+:)(?<=^ {0,40}|- |\\{ |, )[-.\\w]+:( [-\\w]+(?=$|,| }| +#)| \\[[-\\w/., ]*])?");

  @Test
  void messagesHaveNoReplacedWord() throws IOException {
    List<Path> bundles = new ArrayList<>();
    for (Path module : Modules.folders()) {
      bundles.addAll(files(module.resolve("src/main/resources"), "*_{en,ja}.properties"));
    }
    // The sentences of earlier releases stay as they were, to translate old histories.
    bundles.removeIf(file -> file.getFileName().toString().startsWith("released_"));
    assertNoReplacedWord(bundles, KEY_OR_COMMENT);
  }

  @Test
  void theLibraryHasNoReplacedWord() throws IOException {
    assertNoReplacedWord(files(HOME.resolve("runbook-defs/library"), "*.yaml"), YAML_NAME);
  }

  @Test
  void theManualHasNoReplacedWordOutsideTheGlossary() throws IOException {
    List<Path> pages = new ArrayList<>(files(HOME.resolve("docs"), "*.md"));
    Stream.of("README.md", "README.ja.md", "deploy/README.md")
        .forEach(name -> pages.add(HOME.resolve(name)));
    pages.removeIf(file -> file.getFileName().toString().startsWith("glossary"));
    assertNoReplacedWord(pages, CODE_BLOCK);
  }

  @ParameterizedTest
  @ValueSource(strings = {"The hand fails.", "what hands say", "Mend it.", "a stand-in", "指揮者です"})
  void aReplacedWordIsFound(String line) {
    assertThat(hasReplacedWord(line)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"Do it by hand.", "It hands the run over.", "`debts`", "db-has-heir", "heir=b"})
  void ordinaryUsesAndNamesAreLeftAlone(String line) {
    assertThat(hasReplacedWord(line)).isFalse();
  }

  private static boolean hasReplacedWord(String line) {
    return REPLACED.matcher(NAME.matcher(line).replaceAll("…")).find();
  }

  private static void assertNoReplacedWord(List<Path> files, Pattern noProse) throws IOException {
    assertThat(files).isNotEmpty();
    List<String> found = new ArrayList<>();
    for (Path file : files) {
      noProse
          .matcher(Files.readString(file))
          .replaceAll("")
          .lines()
          .filter(WordsTest::hasReplacedWord)
          .forEach(line -> found.add(HOME.relativize(file) + ": " + line.strip()));
    }
    assertThat(String.join("\n", found)).as("lines with a word that was replaced").isEmpty();
  }

  private static List<Path> files(Path folder, String glob) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    PathMatcher name = folder.getFileSystem().getPathMatcher("glob:" + glob);
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> name.matches(file.getFileName())).sorted().toList();
    }
  }
}
