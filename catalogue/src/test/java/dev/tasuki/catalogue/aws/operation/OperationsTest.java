package dev.tasuki.catalogue.aws.operation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.yaml.SourceText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperationsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { repeat: safe }                                    | has no "risk"
          { risk: harmless, repeat: safe }                    | "risk" is "harmless"
          { risk: dangerous }                                 | has no "repeat"
          { risk: dangerous, repeat: ask, fact: [version] }   | has no key "fact"
          { risk: read, undo: { by: Other } }                 | has no key "undo"
          { risk: dangerous, repeat: ask, undo: { ask: true } } | has no key "ask"
          """)
  void aMistakeInTheReviewedTableIsNotTakenForADefault(String row, String said) {
    assertThatThrownBy(() -> Operations.read(new SourceText("table", "eks Some: " + row)))
        .hasMessageContaining(said);
  }

  @Test
  void aFieldOutsideOfAnyRecordIsAMistake() {
    String file = "Some: { answers: { clutser.at: { moment: When. } } }";
    assertThatThrownBy(() -> OperationFields.read(new SourceText("eks", file)))
        .hasMessageContaining("has no key \"clutser.at\"");
  }
}
