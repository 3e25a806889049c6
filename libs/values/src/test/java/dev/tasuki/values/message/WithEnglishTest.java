package dev.tasuki.values.message;

import static java.util.Locale.JAPANESE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.json.LeavesOutEmpty;
import dev.tasuki.values.json.PackedJson;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WithEnglishTest {
  private static final Text EVICTS = Text.of("drain.evicts", 2);

  record Held(
      @WithEnglish("why") Text whyText,
      @WithEnglish("lines") List<Text> lineTexts,
      @WithEnglish("flaw") Optional<Text> flawText) {}

  record Signed(
      @WithEnglish(value = "now", stored = true, textAfter = "count") Text nowText,
      int count,
      @WithEnglish("notes") @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Text> noteTexts) {}

  @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
  @JsonSubTypes(@JsonSubTypes.Type(value = Failed.class, name = "failed"))
  sealed interface Outcome {}

  record Failed(@WithEnglish("why") Text whyText) implements Outcome {}

  record View(String id, @JsonUnwrapped Held held, Outcome outcome) {}

  @LeavesOutEmpty
  record Brief(
      @WithEnglish("lines") List<Text> lineTexts, @WithEnglish("flaw") Optional<Text> flawText) {}

  record Counted(int count) {
    public boolean isMany() {
      return count > 1;
    }
  }

  record Answer(SortedMap<String, Object> output, @WithEnglish("why") Text whyText) {}

  @Test
  void programsGetTheEnglishAndAHistoryOnlyTheText() {
    Held held = new Held(EVICTS, List.of(Text.literal("a"), EVICTS), Optional.of(EVICTS));

    assertThat(Json.write(held))
        .isEqualTo(
            """
            {"why":"evicts 2 pods","whyText":["drain.evicts","2"],\
            "lines":["a","evicts 2 pods"],"lineTexts":["a",["drain.evicts","2"]],\
            "flaw":"evicts 2 pods","flawText":["drain.evicts","2"]}\
            """);
    assertThat(Json.stored(held))
        .isEqualTo(
            """
            {"whyText":["drain.evicts","2"],"lineTexts":["a",["drain.evicts","2"]],\
            "flawText":["drain.evicts","2"]}\
            """);
    assertIsReadAgain(held);
  }

  @Test
  void whatSaysNothingHasOnlyItsEnglishField() {
    Held held = new Held(Text.EMPTY, List.of(), Optional.empty());

    assertThat(Json.write(held)).isEqualTo("{\"why\":\"\",\"lines\":[]}");
    assertThat(Json.read("{\"why\":null}", Held.class)).isEqualTo(held);
    assertIsReadAgain(held);
    assertIsReadAgain(new Held(Text.EMPTY, List.of(Text.EMPTY), Optional.of(Text.EMPTY)));
  }

  @Test
  void aRecordThatLeavesOutWhatIsEmptyLeavesOutItsEnglishToo() {
    Brief brief = new Brief(List.of(), Optional.empty());

    assertThat(Json.write(brief)).isEqualTo("{}");
    assertIsReadAgain(brief);
  }

  @Test
  void englishAloneIsShownAsItIsAndWrittenAgainAsItWas() {
    String old = "{\"why\":\"evicts 2 pods\",\"lines\":[\"a\",\"\"],\"flaw\":\"b\"}";

    Held read = Json.read(old, Held.class);

    assertThat(read.whyText().in(JAPANESE)).isEqualTo("evicts 2 pods");
    assertThat(Json.write(read)).isEqualTo(old);
    assertThat(Json.stored(read)).isEqualTo(old);
  }

  @Test
  void whereBothWereStoredTheTextIsTranslatedAndTheEnglishKeepsItsWords() {
    Held read =
        Json.read("{\"whyText\":[\"drain.evicts\",\"2\"],\"why\":\"old words\"}", Held.class);

    assertThat(read.whyText().in(JAPANESE)).isEqualTo(EVICTS.in(JAPANESE));
    assertThat(read.whyText().english()).isEqualTo("old words");
    assertIsReadAgain(read);
  }

  @ParameterizedTest
  @ValueSource(strings = {"[\"gone\"]", "[\"none\",[\"gone\"]]", "[\"none\"]", "[]", "{}"})
  void aTextThatCannotBeRenderedIsShownAsItsEnglish(String form) {
    Held read = Json.read("{\"why\":\"as stored\",\"whyText\":" + form + "}", Held.class);

    assertThat(read.whyText().in(JAPANESE)).isEqualTo("as stored");
    assertIsReadAgain(read);
  }

  @Test
  void aCutTextKeepsItsLengthInAHistory() {
    Text cut = Text.of("undo.none-because", "x".repeat(500)).cut(300);

    assertIsReadAgain(new Held(cut, List.of(EVICTS, cut), Optional.empty()));
  }

  @Test
  void signedEnglishIsStoredAndItsFieldsKeepTheirOrder() {
    Signed signed = new Signed(EVICTS, 1, List.of());
    String bytes = "{\"now\":\"evicts 2 pods\",\"count\":1,\"nowText\":[\"drain.evicts\",\"2\"]}";

    assertThat(Json.write(signed)).isEqualTo(bytes);
    assertThat(Json.stored(signed)).isEqualTo(bytes);
  }

  @Test
  void unwrappedRecordsAndVariantsAreReadToo() {
    Held held = new Held(EVICTS, List.of(EVICTS), Optional.empty());

    assertIsReadAgain(new View("a", held, new Failed(EVICTS)));
    assertThat(Json.read("{\"kind\":\"failed\"}", Outcome.class)).isEqualTo(new Failed(Text.EMPTY));
  }

  @Test
  void aRecordWithAComputedFieldIsRead() {
    assertIsReadAgain(new Counted(1));
  }

  @Test
  void theOtherFieldsKeepEveryDigit() {
    String stored =
        """
        {"output":{"a":0.12345678901234567890123,"b":123456789012345678901234567890,"c":-0.0},"why":""}\
        """;

    assertThat(Json.write(Json.read(stored, Answer.class))).isEqualTo(stored);
  }

  @ParameterizedTest
  @ValueSource(strings = {"[]", "\"a\"", "{\"why\":{}}", "{\"lines\":\"a\"}", "{\"why\":\"a\""})
  void otherJsonIsRefused(String json) {
    assertThatIllegalArgumentException().isThrownBy(() -> Json.read(json, Held.class));
  }

  private static void assertIsReadAgain(Record value) {
    assertThat(Json.read(Json.write(value), value.getClass())).isEqualTo(value);
    assertThat(Json.read(Json.stored(value), value.getClass())).isEqualTo(value);
    assertThat(Json.convert(Json.tree(value), value.getClass())).isEqualTo(value);
    assertThat(PackedJson.unpack(PackedJson.of(value), value.getClass())).isEqualTo(value);
  }
}
