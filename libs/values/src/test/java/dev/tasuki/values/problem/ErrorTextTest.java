package dev.tasuki.values.problem;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.error.ErrorCategory;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Arrays;
import java.util.Locale;
import org.junit.jupiter.api.Test;

class ErrorTextTest {
  @Test
  void whatPeopleAreRefusedWithHasAJapaneseMeaning() {
    assertThat(Arrays.stream(RunbookError.values()))
        .filteredOn(error -> error.category() != ErrorCategory.AUTHOR)
        .allSatisfy(error ->
            assertThat(ErrorText.meaning(error))
                .as("meanings_ja.properties: %s", error.id())
                .isNotEqualTo(error.meaning()));
  }

  @Test
  void inJapaneseTheMeaningStandsBeforeTheMessageAndInEnglishTheMessageAlone() {
    assertThat(ErrorText.of(RunbookError.NOT_APPROVER, Text.literal("ask @sre"), Locale.JAPANESE))
        .isEqualTo("判断できるグループのどれにも入っていません。 (ask @sre)");
    assertThat(ErrorText.of(RunbookError.NOT_APPROVER, Text.literal("ask @sre"), Locale.ENGLISH))
        .isEqualTo("ask @sre");
  }

  @Test
  void theEnglishOfAnEarlierReleaseIsIntroducedInTheSameWay() {
    assertThat(ErrorText.of(RunbookError.NOT_APPROVER, Text.unkeyed("ask @sre"), Locale.JAPANESE))
        .isEqualTo("判断できるグループのどれにも入っていません。 (ask @sre)");
  }

  @Test
  void anExceptionWithAKeyIsTranslatedWhole() {
    RunbookException refused =
        new RunbookException(RunbookError.BUNDLE_REFUSED, Text.of("bundle.not-found", "a. b"));

    assertThat(ErrorText.of(refused, Locale.JAPANESE))
        .contains("「a. b」")
        .doesNotContain("there is");
    assertThat(ErrorText.of(refused, Locale.ENGLISH)).isEqualTo(refused.getMessage());
  }
}
