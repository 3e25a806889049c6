package dev.tasuki.values.message;

import static java.util.Locale.JAPANESE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.tasuki.values.json.Json;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TextTest {

  record Found(
      @BothLanguages Text summary,
      @BothLanguages List<Text> leads,
      @BothLanguages Optional<Text> harm) {}

  @Test
  void aTextForRunbooksIsWrittenAsOneBoundedLineInEachLanguage() {
    Found found =
        new Found(Text.of("tested.cases", 2), List.of(Text.literal("a\nb")), Optional.empty());

    assertThat(Json.write(found))
        .isEqualTo(
            """
            {"summary":{"en":"2 cases","ja":"ケース 2 件"},"leads":[{"en":"a b","ja":"a b"}]}\
            """);
    assertThat(Text.literal("x".repeat(5000)).rendered().in(Locale.JAPANESE)).hasSize(1600);
  }

  @Test
  void bothLanguagesAreWrittenAgainExactlyAsAReleaseStoredThem() {
    String stored =
        """
        {"summary":{"en":" a\\nb","ja":""},"leads":[],"harm":{"en":"","ja":"あ。 い"}}\
        """;
    Found found = Json.read(stored, Found.class);

    assertThat(Json.write(found)).isEqualTo(stored);
    assertThat(found.summary().in(Locale.JAPANESE)).isEqualTo(" a\nb");
  }

  @Test
  void anIntegerChoosesItsWordsAndIsGroupedWhereTheSentenceSaysSo() {
    assertThat(Text.of("tested.cases", 0).english()).isEqualTo("no cases");
    assertThat(Text.of("tested.cases", 1).english()).isEqualTo("1 case");
    assertThat(Text.of("tested.cases", 1234567).in(Locale.JAPANESE)).isEqualTo("ケース 1,234,567 件");
    assertThat(Placeholders.fill("{0,choice,1#it's {1}|1<no} { {2} }", List.of("1", "{0}", "8080")))
        .contains("it's {0} { 8080 }");
    assertThat(Placeholders.fill("{0,choice,1#one|1<more}", List.of("many"))).isEmpty();
  }

  @Test
  void aKeyIsRenderedInBothLanguagesWithTheTextsInIt() {
    Text text = Text.of("undo.none-because", Text.join("; ", Text.of("drain.evicts", 2), "{0} $1"));
    assertThat(text.english()).isEqualTo("none: evicts 2 pods; {0} $1");
    assertThat(text.in(JAPANESE)).isEqualTo("なし: Pod 2 個を退避（evict）します; {0} $1");
  }

  @Test
  void englishWithoutAKeyIsNeverTranslated() {
    assertThat(Text.literal("evicts 2 pods").in(JAPANESE)).isEqualTo("evicts 2 pods");
    assertThat(Text.of("undo.none-because", "evicts 2 pods").in(JAPANESE))
        .isEqualTo("なし: evicts 2 pods");
    assertThat(Text.unkeyed("evicts 2 pods").in(JAPANESE)).isEqualTo("evicts 2 pods");
  }

  @Test
  void aMissingKeyOrArgumentIsAMistakeOfTheCaller() {
    assertThatIllegalArgumentException().isThrownBy(() -> Text.of("no.such.key"));
    assertThatIllegalArgumentException().isThrownBy(() -> Text.of("drain.evicts"));
  }

  @Test
  void aCutTextIsShortInEveryLanguageAndWhereItIsStored() {
    Text many = Text.join("; ", Collections.nCopies(500, Text.literal("x".repeat(30))));
    Text cut = Text.of("undo.none-because", many).cut(100);
    assertThat(cut.english()).hasSize(100).endsWith("…");
    assertThat(cut.in(JAPANESE)).startsWith("なし: xxx").endsWith("…").hasSizeLessThan(120);
    assertThat(Json.write(cut)).hasSizeLessThan(150);
  }

  @Test
  void rewritingChangesTheDataInEveryLanguageAndKeepsKeysAndSeparators() {
    Text text = Text.join(": ", " drain ", Text.of("drain.progress", "drain", 4));

    Text hidden = text.rewritten(data -> data.strip().replace("drain", "-"));

    assertThat(hidden.in(Locale.JAPANESE))
        .isEqualTo("-: " + Text.of("drain.progress", "-", 4).in(Locale.JAPANESE));
    assertThat(hidden.english()).doesNotContain("drain");
  }
}
