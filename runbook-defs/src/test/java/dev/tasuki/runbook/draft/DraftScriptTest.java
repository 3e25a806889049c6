package dev.tasuki.runbook.draft;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DraftScriptTest {
  private static final String VALUE = "a  'b\" $(echo c) * \\n";

  private static Map<?, ?> inputs(String template) {
    Draft draft = new Draft(Locale.ENGLISH, "@sre", "local", new CheckerObjections());
    String text = template.replace("@", DraftText.of("params.nodeName")).replace('~', '\n');
    return (Map<?, ?>) new DraftScript(draft, "s").shell("bash", text).call().getLast();
  }

  private static String script(Map<?, ?> inputs) {
    return ((DraftStep.Verbatim) requireNonNull(inputs.get("script"))).text();
  }

  /** In a script, ~ ends a line, and @ stands for the value. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      textBlock =
          """
          printf %s x@y                                | x@y
          printf %s "x @"                              | x @
          printf %s '{"a": "@", "b": "$b"}'            | {"a": "@", "b": "$b"}
          printf %s $'x\\x41@\\x42'                    | xA@B
          printf %s "$(printf %s '@' "@" @)"           | @@@
          printf %s "$@" "\\@"                         | $@\\@
          # it's~printf %s \\' @                       | '@
          cat <<E~it's @ $((1 + 1))~E~printf %s '@'    | it's @ 2~@
          cat <<'E'~$HOME `id` \\@ $@ \\~E             | $HOME `id` \\@ $@ \\
          cat <<"E"~$HOME~E~cat <<< @                  | $HOME~@
          NODE_NAME=own; printf %s $NODE_NAME @        | own@
          """)
  void aValueReachesTheShellUnchangedWhereverItStands(String template, String printed)
      throws IOException {
    Map<?, ?> inputs = inputs(template);
    ProcessBuilder bash = new ProcessBuilder("bash", "-c", script(inputs));
    ((Map<?, ?>) requireNonNull(inputs.get("env")))
        .keySet()
        .forEach(name -> bash.environment().put(name.toString(), VALUE));
    byte[] output = bash.redirectErrorStream(true).start().getInputStream().readAllBytes();
    assertThat(new String(output, StandardCharsets.UTF_8).strip())
        .isEqualTo(printed.replace('~', '\n').replace("@", VALUE));
  }

  @Test
  void aCredentialBecomesASecretOfTheRunner() {
    Map<?, ?> inputs = inputs("login --password hunter2 -d '{\"token\": \"hunter3\"}'");
    assertThat(script(inputs))
        .isEqualTo(
            "login --password \"${S_CREDENTIAL}\" -d '{\"token\": \"'\"${S_CREDENTIAL_2}\"'\"}'");
    assertThat(inputs.get("secrets"))
        .isEqualTo(
            Map.of(
                "S_CREDENTIAL", "secret:runner/s-credential",
                "S_CREDENTIAL_2", "secret:runner/s-credential-2"));
  }
}
