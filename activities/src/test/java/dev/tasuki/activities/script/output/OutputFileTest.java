package dev.tasuki.activities.script.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.script.secret.SecretMask;
import dev.tasuki.catalogue.script.DeclaredOutput;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OutputFileTest {
  @Test
  void undeclaredOutputsArriveUnchanged() {
    assertThat(
            read("a=old\na= 'x' \"$(id)\" =<<日本語\n\nb<<E=\none\n\n E=\nE=\nempty=\r\n", Map.of()))
        .isEqualTo(Map.of("a", " 'x' \"$(id)\" =<<日本語", "b", "one\n\n E=", "empty", ""));
  }

  @Test
  void declaredOutputsGetTheirTypesAndOthersAreDropped() {
    assertThat(
            read(
                "n= 81\nall<<E\na\nb\nE\nkey=N3wValue\nother=1",
                Map.of("n", "int", "all", "lines", "key", "secret", "no", "optional bool")))
        .isEqualTo(
            Map.of("n", 81L, "all", List.of("a", "b"), "key", "a reference to 8 characters"));
  }

  @Test
  void aSecretInAPlainOutputIsHidden() {
    assertThat(
            read(
                "key=N3wValue\ntext=is N3wValue\ndoc={\"a\":[\"\\u004e3wValue\",1],\"password\":\"x\"}",
                Map.of("key", "secret", "text", "string", "doc", "json")))
        .containsEntry("text", "is (hidden)")
        .containsEntry("doc", Map.of("a", List.of("(hidden)", 1L), "password", "(hidden)"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          key=N3wValue;n=81%      | "n" is "81%", which is not of type int
          key=N3wValue;n=N3wValue | "n" is "(hidden)"
          key=N3wValue            | did not write the output "n"
          key=;n=1                | secret output "key" is empty
          n=1;N3wValue            | line 2 of $TASUKI_OUTPUT is not NAME=VALUE
          n=1;key<<E;N3wValue     | begins in line 2
          """)
  void aMistakeIsNamedWithoutTheSecret(String lines, String message) {
    assertThatThrownBy(() -> read(lines.replace(';', '\n'), Map.of("n", "int", "key", "secret")))
        .hasMessageContaining(message)
        .hasMessageNotContaining("N3wValue");
  }

  @Test
  void aFileIsRefusedRatherThanCutOrRepaired() {
    String largest = "a=" + " ".repeat(OutputFile.LARGEST_BYTES - 2);
    assertThat(read(largest, Map.of())).containsKey("a");
    assertThatThrownBy(() -> read(largest + " ", Map.of())).hasMessageContaining("32 KiB");
    assertThatThrownBy(() -> read("a=\uFFFD", Map.of())).hasMessageContaining("not UTF-8 text");
    assertThatThrownBy(() -> read("a=\0", Map.of())).hasMessageContaining("not UTF-8 text");
  }

  private static Map<String, Object> read(String content, Map<String, String> types) {
    Map<String, DeclaredOutput> declared = new TreeMap<>();
    types.forEach((name, type) -> declared.put(name, DeclaredOutput.parse(type).orElseThrow()));
    OutputFile file = new OutputFile(content.getBytes(UTF_8), declared);
    return file.values(
        new SecretMask(file.possibleSecrets()),
        value -> "a reference to " + value.length() + " characters");
  }
}
