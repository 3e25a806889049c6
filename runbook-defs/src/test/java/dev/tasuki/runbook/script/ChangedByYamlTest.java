package dev.tasuki.runbook.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ChangedByYamlTest {
  private static List<String> errors(String keys) {
    return ScriptRunbooks.errors(
        ScriptRunbooks.check(
            ScriptRunbooks.HEAD + "runner: hosts\nsteps:\n  - gate: Go?\n" + keys.indent(4)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        ">\n  # Raise the pool.\n  echo pool=50 >> app.conf",
        "\n  echo pool=50 >> app.conf\n  touch reloaded",
        "echo pool=50 >> app.conf\n  touch reloaded",
        "'echo pool=50 >> app.conf\n  touch reloaded'",
        "\"echo pool=50 >> app.conf\n  touch reloaded\""
      })
  void joinedLinesAreRefusedInAScriptAnUndoAndAProbe(String script) {
    for (String keys :
        List.of(
            "script.run: %s\nundo: { none: It stays. }",
            "script.run: date\nundo: %s",
            "script.run: date\nundo: { none: It stays. }\nwith:\n probe: %s")) {
      assertThat(errors(keys.formatted(script))).singleElement().asString().contains("YAML joins");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"echo \"pool=50 # raised\" >> app.conf", "print('a', 'b #1')"})
  void aScriptThatACommentCutsInsideItsQuotesIsRefused(String script) {
    assertThat(errors("script.run: " + script + "\ninterpreter: bash\nundo: { none: It stays. }"))
        .singleElement()
        .asString()
        .contains("YAML cuts");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "echo \"it's\" \\\" # It says so.",
        "\n  echo pool=50 >> app.conf",
        ">-\n  echo pool=50 >> app.conf",
        ">\n  echo pool=50 >> app.conf\n\n  touch reloaded",
        "| # Two commands.\n  echo pool=50 >> app.conf\n  touch reloaded\n# The next key.",
        "\"echo pool=50 \\\n  >> app.conf\\ntouch reloaded\""
      })
  void aScriptThatArrivesAsItWasTypedIsTaken(String script) {
    assertThat(errors("script.run: " + script + "\nundo: { none: It stays. }")).isEmpty();
  }
}
