package dev.tasuki.catalogue.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class CalledFilesTest {
  private static List<String> called(String script) {
    CalledFiles called = read(script);
    return Stream.concat(called.paths().stream(), called.unbindable().stream().map("!"::concat))
        .toList();
  }

  private static CalledFiles read(String script) {
    return CalledFiles.of(
        new ScriptCode(
            script, Optional.empty(), Optional.empty(), List.of("DIR", "file:SQL"), List.of()),
        Map.of("DIR", "/srv/given"));
  }

  /**
   * Each line is a script, an arrow, and the files that it calls. "!" marks those that cannot be
   * bound.
   */
  static List<String> cases() throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/script/called-files.txt"));
  }

  @ParameterizedTest
  @MethodSource("cases")
  void aFileThatIsRunIsFoundAndDataIsNot(String line) {
    String[] parts = line.replace('⏎', '\n').split(" => ?", -1);
    assertThat(String.join(", ", called(parts[0]))).as(line).isEqualTo(parts[1]);
  }

  @Test
  void theInterpreterAndTheProbeCountToo() {
    ScriptCode code =
        new ScriptCode(
            "true", Optional.of("sh wrap.sh"), Optional.of("./paid.sh"), List.of(), List.of());
    assertThat(CalledFiles.of(code, Map.of()).paths()).containsExactly("wrap.sh", "paid.sh");
  }

  @Test
  void aBrokenOrDeeplyNestedScriptIsReadAsFarAsItGoes() throws IOException {
    for (String line : cases()) {
      for (int end = 0; end < line.length(); end++) {
        assertThat(called("./a\n" + line.substring(0, end).replace('⏎', '\n'))).startsWith("a");
      }
    }
    for (String part :
        List.of("(", "eval \"$(", "eval ", "sudo ", "`", "<<", "\0", "a=$a$a;", "cd a;")) {
      assertThat(called("./a\n" + part.repeat(5_000))).containsExactly("a");
    }
  }
}
