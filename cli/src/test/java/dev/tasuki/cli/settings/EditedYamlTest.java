package dev.tasuki.cli.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class EditedYamlTest {
  private static final List<String> MAY = List.of("policy", "may");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      ignoreLeadingAndTrailingWhitespace = true,
      value = {
        "a: 1 # 襷🎽;# end; | a: 1 # 襷🎽;;policy:;  may: [x];# end;",
        "a: 1 | a: 1;;policy:;  may: [x]",
        "policy:   # who;a: 1; | policy: { may: [x] }   # who;a: 1;",
        "# Nothing yet.; | # Nothing yet.;policy:;  may: [x];",
        "policy: ~; | policy: { may: [x] };",
        "policy: { may: }; | policy: { may: [x] };",
        "policy: {may}; | policy: {may: [x]};",
        "policy.may: [w]; | policy.may: [w];;policy:;  may: [x];",
        "policy:;  may: [;    # none;  ]; | policy:;  may: [;    # none;  x];",
        "policy:;  may: [;    w, # first;  ]; | policy:;  may: [;    w, # first;    x,;  ];",
        "policy:;  b: >+;    text;;a: 1; | policy:;  b: >+;    text;;  may: [x];a: 1;",
        "policy: {}; | policy: {may: [x]};",
        "policy: { b: 🎽 } # who; | policy: { b: 🎽, may: [x] } # who;",
        "policy:;    b: 1 # one;# next;a: 1; | policy:;    b: 1 # one;    may: [x];# next;a: 1;",
        "policy:;  may: []; | policy:;  may: [x];",
        "policy:;  may: [w] # list; | policy:;  may: [w, x] # list;",
        "policy:;  may:;  - w # first;  b: 1; | policy:;  may:;  - w # first;  - x;  b: 1;",
        "policy:;  may:;    - v: >;        text;a: 1; | policy:;  may:;    - v: >;        text;    - x;a: 1;"
      })
  void anItemIsAddedAndEverythingElseStays(String before, String after) {
    for (String newline : List.of("\n", "\r\n")) {
      for (String mark : List.of("", "\uFEFF")) {
        String text = mark + before.replace(";", newline);

        assertThat(new EditedYaml(text).add(MAY, "x").text())
            .isEqualTo(mark + after.replace(";", text.contains("\r") ? newline : "\n"));
      }
    }
  }

  @Test
  void aValueThatIsThereIsKept() {
    assertThat(new EditedYaml("a: { b: 1 }").putIfAbsent(List.of("a", "b"), 2).text())
        .isEqualTo("a: { b: 1 }");
  }

  @Test
  void aNewMapHasALineForEachKeyAndBracketsBelowThem() {
    Map<String, Object> signing = Map.of("id", "one", "key", "file:one");
    assertThat(new EditedYaml("").putIfAbsent(List.of("keys", "signing"), signing).text())
        .isEqualTo("keys:\n  signing: { id: one, key: \"file:one\" }\n");
  }

  @Test
  void textsThatYamlWouldMisreadAreQuoted() {
    assertThat(EditedYaml.flow(List.of("@team", "true", "123", "a: b", "api")))
        .isEqualTo("[\"@team\", \"true\", \"123\", \"a: b\", api]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"a: &same [w]\npolicy: { may: *same }", "policy: text", "policy: { may: text }"})
  void anEditThatWouldMeanSomethingElseIsRefused(String text) {
    assertThatThrownBy(() -> new EditedYaml(text).add(MAY, "x"))
        .isInstanceOf(EditedYaml.NotEditable.class)
        .hasMessage("policy.may");
  }
}
