package dev.tasuki.runbook.script;

import static dev.tasuki.runbook.script.ScriptRunbooks.HEAD;
import static dev.tasuki.runbook.script.ScriptRunbooks.check;
import static dev.tasuki.runbook.script.ScriptRunbooks.errors;
import static dev.tasuki.runbook.script.ScriptRunbooks.pinned;
import static dev.tasuki.runbook.script.ScriptRunbooks.reading;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.runbook.parameter.ParameterValues;
import dev.tasuki.values.type.FileReference;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FileParametersTest {
  private static String declaring(String parameter) {
    return HEAD + "  csv: " + parameter + "\nsteps: [{ wait: 1s }]\n";
  }

  private static List<String> complaints(String parameter, String value) {
    return ParameterValues.check(
            pinned(check(declaring(parameter))).definition(),
            Map.of("host", "a", "dir", "b", "csv", value))
        .complaints()
        .stream()
        .map(ParameterValues.Complaint::text)
        .toList();
  }

  private static String file(String name, int size) {
    return FileReference.of(name, new byte[size]).written();
  }

  @Test
  void boundsApplyToTheBytesAndAPatternToTheName() {
    String bounded = "{ type: file, min: 1, max: 2000, pattern: '.*\\.csv' }";

    assertThat(complaints(bounded, file("a.csv", 2000))).isEmpty();
    assertThat(complaints(bounded, file("a.csv", 0)))
        .containsExactly("parameter csv is \"a.csv\", expected a file of at least 1 byte");
    assertThat(complaints(bounded, file("a.csv", 2001)).getFirst()).endsWith("most 2,000 bytes");
    assertThat(complaints(bounded, file("a.txt", 1)).getFirst()).contains("whose name matches");
  }

  @Test
  void aPathIsNoFileButAnAttachmentStillTakesAnyWord() {
    assertThat(complaints("{ type: file }", "orders.csv").getFirst()).contains("--file NAME=PATH");
    assertThat(complaints("{ type: attachment }", "F012AB")).isEmpty();
    assertThat(complaints("{ type: attachment }", file("a.csv", 1))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          { type: file, default: a.csv } | neither a default nor choices
          { type: list, of: file }       | a list cannot hold files
          """)
  void whatNoUploadCanGiveIsRefused(String parameter, String error) {
    assertThat(errors(check(declaring(parameter)))).singleElement().asString().contains(error);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          files: { CSV: data.csv }                         | is not a file of the run
          files: { PATH: "${params.dir}" }                 | PATH
          env: { A: b }, files: { A: "${params.dir}" }     | is also set under
          """)
  void aScriptsFilesAreChecked(String inputs, String error) {
    assertThat(errors(check(reading("script: ls, " + inputs))))
        .singleElement()
        .asString()
        .contains(error);
  }

  @Test
  void aReadThatOnlyReturnsAFileIsNotUnused() {
    String inputs = "script: ls, env: { A: '${params.host}${params.dir}' }, outputs: { a: file }";

    assertThat(check(reading(inputs)).problems()).isEmpty();
  }

  @Test
  void aFileThatApproversCannotHaveSeenIsRefused() {
    String steps =
        """
        lock: hosts
        steps:
          - id: copy
            gate: Copy it?
            steps:
              - id: dump
                action: script.read
                with: { runner: hosts, script: dump, outputs: { made: file } }
              - id: load
                action: script.run
                with: { runner: hosts, script: load, files: { DUMP: "${steps.dump.outputs.made}" } }
                undo: { none: It stays. }
        """;

    assertThat(errors(check(HEAD + steps)))
        .singleElement()
        .asString()
        .startsWith("an approval covers the content of a script's files");
  }

  @Test
  void aScriptThatWasAllowedForAFileIsNotAllowedForAnyPath() {
    assertThat(digest("files")).isNotEqualTo(digest("env"));
  }

  private static String digest(String input) {
    return WrittenScript.of("script.read", Map.of("script", "cat $A", input, Map.of("A", "")))
        .orElseThrow()
        .digest();
  }
}
