package dev.tasuki.runs.view.asked;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runs.view.parts.CoveredStep;
import dev.tasuki.values.json.Json;
import java.util.Locale;
import java.util.function.UnaryOperator;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ChangeWordsTest {
  @ParameterizedTest
  @ValueSource(strings = {"none", "none: It is gone.", "not needed: It ends.", "uncordon"})
  void anUndoThatWasStoredWithoutAKeyIsQuotedAndNeverPromised(String words) {
    CoveredStep stored =
        Json.read(
            """
            {"path": "a", "action": "b", "risk": "reversible", "input": {}, "facts": {},
             "effects": [], "undo": "%s", "fidelity": "full"}
            """
                .formatted(words),
            CoveredStep.class);

    AskedChange shown = AskedChange.of(stored, "A", true, Locale.ENGLISH, UnaryOperator.identity());

    assertThat(shown.undo()).isEqualTo("Undo: " + words);
    assertThat(ChangeWords.canBeUndone(stored.undoText())).isFalse();
  }
}
