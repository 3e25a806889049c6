package dev.tasuki.activities.git;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.io.Resources;
import dev.tasuki.catalogue.git.FileEdit;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

final class FileEditorTest {
  private static final List<UnaryOperator<String>> ENCODINGS =
      List.of(text -> text, text -> "\uFEFF" + text.replace("\n", "\r\n"), String::stripTrailing);

  static Stream<String> cases() throws IOException {
    String all =
        Resources.toString(Resources.getResource(FileEditorTest.class, "edits.txt"), UTF_8);
    return Stream.of(all.split("(?m)^=== ", -1)).skip(1);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void onlyTheMarkedLinesChangeWhateverTheLineEnds(String written) {
    FileEdit edit = edit(written.lines().findFirst().orElseThrow());
    String refusal = lines(written, "!").strip();
    for (UnaryOperator<String> encoding : ENCODINGS) {
      Optional<String> before = Optional.of(encoding.apply(lines(written, " -")));
      if (refusal.isEmpty()) {
        assertThat(FileEditor.apply(edit, before)).contains(encoding.apply(lines(written, " +")));
      } else {
        assertThatThrownBy(() -> FileEditor.apply(edit, before))
            .isInstanceOf(RunbookException.class)
            .hasMessageContainingAll("some/file: ", refusal);
      }
    }
  }

  @Test
  void aSurrogatePairMayCrossTheEndOfTheParsersBuffer() {
    for (String start : List.of("#", "# ")) {
      String comment = start + "🙂".repeat(2_000);
      assertThat(
              FileEditor.apply(
                  edit("op: set, field: a, value: 2"), Optional.of(comment + "\na: 1")))
          .contains(comment + "\na: 2");
    }
  }

  private static FileEdit edit(String keys) {
    Load yaml = new Load(LoadSettings.builder().build());
    return Json.convert(yaml.loadFromString("{ file: some/file, " + keys + " }"), FileEdit.class);
  }

  private static String lines(String diff, String marks) {
    return diff.lines()
        .filter(line -> marks.indexOf(line.charAt(0)) >= 0)
        .map(line -> line.substring(1) + "\n")
        .collect(Collectors.joining());
  }
}
