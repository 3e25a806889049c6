package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** The search that other tests rely on finds what is there, and nothing else. */
final class SecretSearchTest {
  private static final Map<String, String> SECRETS =
      Map.of(
          "first",
          "same-beginning-of-both-1",
          "second",
          "same-beginning-of-both-2",
          "short",
          "hunter2");

  @Test
  void aSecretIsFoundAtEitherEndOfAPlace() {
    assertThatThrownBy(() ->
            SecretSearch.assertNowhere(
                SECRETS, Map.of("log", "same-beginning-of-both-2 and hunter2")))
        .hasMessageContaining("second in log")
        .hasMessageContaining("short in log")
        .hasMessageNotContaining("first in log");
  }

  @Test
  void aBeginningAloneIsNoSecret() {
    SecretSearch.assertNowhere(SECRETS, Map.of("log", "same-beginning-of-both-", "empty", ""));
  }
}
