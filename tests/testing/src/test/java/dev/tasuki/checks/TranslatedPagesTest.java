package dev.tasuki.checks;

import static dev.tasuki.testing.MarkdownPage.CHECKOUT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.testing.MarkdownPage;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A hand-written {@code NAME.ja.md} keeps up with {@code NAME.md}. Its first line has the digest of
 * the English text that was translated.
 */
final class TranslatedPagesTest {
  /** Names the pages whose digest to renew. Regenerating pages must not do that. */
  private static final String TRANSLATED = "tasuki.translated";

  private static final String STAMP = "<!-- Translated from the English page with digest ";
  private static final String GENERATED = "<!-- Written by ";

  /** Blocks of this kind show what a command prints, which depends on the reader's language. */
  private static final String OUTPUT = "text";

  static Stream<String> japanesePages() throws IOException {
    Stream<String> manual = MarkdownPage.below(CHECKOUT, "docs").stream().map(MarkdownPage::name);
    return Stream.concat(Stream.of("README.ja.md"), manual)
        .filter(name -> name.endsWith(".ja.md") && !handWritten(name).text().isEmpty());
  }

  @ParameterizedTest
  @MethodSource("japanesePages")
  void theEnglishPageHasNotChangedSinceItWasTranslated(String name) throws IOException {
    String stamp = STAMP + Json.digestOfText(english(name).text()) + " -->";
    if (List.of(System.getProperty(TRANSLATED, "").split(",", -1)).contains(name)) {
      String text = MarkdownPage.of(name).text().replaceFirst("^" + STAMP + ".*\n", "");
      Files.writeString(CHECKOUT.resolve(name), stamp + "\n" + text);
    }
    assertThat(MarkdownPage.of(name).text().lines().findFirst())
        .as(
            "%s has changed. Make the same change in %s, then run this test with -D%s=%s",
            english(name).name(), name, TRANSLATED, name)
        .contains(stamp);
  }

  @ParameterizedTest
  @MethodSource("japanesePages")
  void bothPagesShowTheSameCodeApartFromComments(String name) {
    assertThat(code(handWritten(name))).as(name).isEqualTo(code(english(name)));
  }

  @ParameterizedTest
  @MethodSource("japanesePages")
  void bothPagesLinkToTheSameFilesInEitherLanguage(String name) {
    assertThat(targets(handWritten(name))).as(name).hasSameElementsAs(targets(english(name)));
  }

  @ParameterizedTest
  @MethodSource("japanesePages")
  void eachPageLinksToTheOther(String name) {
    String file = CHECKOUT.resolve(name).getFileName().toString();
    assertThat(english(name).linkedFiles()).contains(file);
    assertThat(handWritten(name).linkedFiles()).contains(inEnglish(file));
  }

  private static MarkdownPage english(String japanese) {
    return handWritten(inEnglish(japanese));
  }

  /** The page up to where its generated part begins. */
  private static MarkdownPage handWritten(String name) {
    return new MarkdownPage(name, MarkdownPage.of(name).text().split(GENERATED, 2)[0]);
  }

  private static List<String> code(MarkdownPage page) {
    return page.blocks().stream()
        .map(block ->
            block.language().equals(OUTPUT)
                ? OUTPUT
                : block.language() + "\n" + block.text().replaceAll(" +# .*", ""))
        .toList();
  }

  private static Set<String> targets(MarkdownPage page) {
    return page.linkedFiles().stream()
        .map(TranslatedPagesTest::inEnglish)
        .collect(Collectors.toSet());
  }

  private static String inEnglish(String file) {
    return file.replace(".ja.md", ".md").replaceFirst("-ja(\\.\\w+)$", "-en$1");
  }
}
