package dev.tasuki.activities.script.secret;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SecretMaskTest {
  private static final String SECRET =
      "Zq7's \"Wx9\"/Kj+~*?>Vb5&Zq7Zq7Zq7Zq7Zq7Zq7Zq7Zq7Zq7Zq7Zq7Zq7Zq7Zq7Zq7Zq7Zq7Zq7Zq7";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "echo \"$S\"",
        "set -x; : \"$S\"",
        "printf %q \"$S\"",
        "echo \"$S\" | base64",
        "printf %s \"$S\" | base64 | tr +/ -_",
        "printf :%s \"$S\" | base64 | tr -d '\\n'",
        "printf u:%s \"$S\" | base64 | tr -d '\\n'",
        "printf u:%s \"$S\" | base64",
        "export -p | grep -o ' S=.*'",
        "printf %s \"$S\" | od -An -v -tx1 | tr -d ' \\n'"
      })
  void whatAShellMakesOfASecretIsMasked(String script) throws IOException {
    ProcessBuilder shell = new ProcessBuilder("bash", "-c", script).redirectErrorStream(true);
    shell.environment().put("S", SECRET);
    String printed = new String(shell.start().getInputStream().readAllBytes(), UTF_8);

    assertThat(new SecretMask(List.of(SECRET)).over(printed)).contains("***").hasSizeLessThan(20);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "p@ss \\351\\215\\265/!",
        "p%40ss+%E9%8D%B5%2F%21",
        "p%40ss%20%E9%8D%B5/%21",
        "p%40ss%20%e9%8d%b5%2f!",
        "p@ss \\u9375/!"
      })
  void escapedFormsAreMasked(String form) {
    assertThat(new SecretMask(List.of("p@ss 鍵/!")).over(form)).isEqualTo("***");
  }

  @Test
  void partsOfDocumentsAreMaskedAndOrdinaryTextStays() {
    SecretMask mask =
        new SecretMask(
            List.of(
                "{\n \"user\": \"shop\",\n \"password\": \"Wx9Kj2\"\n}",
                "postgres://shop:Vb5Zq7@db/shop",
                "one1\r\ntwo2\n"));

    assertThat(mask.over("{ shop on db } Wx9Kj2 Vb5Zq7\n> two2"))
        .isEqualTo("{ shop on db } *** ***\n> ***");
  }

  @Test
  void shortAndOverlappingSecretsAreMaskedWhole() {
    assertThat(new SecretMask(List.of("abcdef", "defghi", "q7", " ")).over("abcdefghi and q7"))
        .isEqualTo("*** and ***");
  }
}
