package dev.tasuki.runs.view;

import static java.util.Locale.JAPANESE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.values.message.Text;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EarlierViewsTest {
  @Test
  void whyARunIsHeldIsTranslatedBehindItsPath() {
    Text wrong = EarlierViews.wrong(Text.unkeyed("NodeDown · act/cordon: guards are read"));
    assertThat(wrong.in(JAPANESE)).isEqualTo("NodeDown · act/cordon: ガードを確認中");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ". What was done is undone then"})
  void theCommandThatResumesIsTheLastOne(String end) {
    String now =
        "paused: run r is paused by a since 1: x. To go on: tasuki resume --all. To go on: tasuki resume r:1.a"
            + end;
    Text keyed = EarlierViews.now(RunState.PAUSED, Text.unkeyed(now));
    assertThat(keyed.english()).isEqualTo(now);
    assertThat(keyed.argumentOf("pause.how-to-resume", 1))
        .contains(Text.literal("tasuki resume r:1.a"));
  }

  @Test
  void aNoteAboutChatIsToldFromOthers() {
    String note = "People could not be told in chat: no";
    assertThat(ChatNotes.isFailure(EarlierViews.note(Text.unkeyed(note)))).isTrue();
    assertThat(ChatNotes.isFailure(EarlierViews.note(Text.literal(note)))).isFalse();
  }

  @Test
  void theReasonWhyThereIsNoUndoIsTheAuthors() {
    assertThat(EarlierViews.undo(Text.unkeyed("none: Denied.")).in(JAPANESE))
        .isEqualTo("なし: Denied.");
  }
}
