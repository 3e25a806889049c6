package dev.tasuki.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.policy.Allowance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A template's variable that is unset leaves a key without a value. */
final class BlankValuesTest {
  private static final String PEOPLE =
      "people: { members: { aiko: {} }, groups: { \"@sre\": [aiko] } }\n";

  @TempDir Path folder;

  private Loaded read(String text) throws IOException {
    return ConfigurationReader.read(
        Files.writeString(folder.resolve("tasuki.yml"), text), new TreeMap<>());
  }

  @ParameterizedTest
  @ValueSource(strings = {"environments", "runbooks"})
  void aRuleWithABlankScopeAllowsNothing(String scope) throws IOException {
    Loaded loaded =
        read(
            PEOPLE
                + "policy:\n  may:\n    - verbs: [execute]\n      who: [\"@sre\"]\n      "
                + scope
                + ":\n");

    Allowance rule = loaded.configuration().orElseThrow().policy().may().getFirst();
    assertThat(scope.equals("runbooks") ? rule.runbooks() : rule.environments())
        .containsExactly("(none)");
    assertThat(loaded.text()).contains("\"" + scope + "\" has no value, and counts as (none)");
  }

  @ParameterizedTest
  @CsvSource({"shipped, []", "language, left out", "zone, left out"})
  void aBlankKeyIsNamedWithItsMeaning(String key, String meaning) throws IOException {
    Loaded loaded = read(key + ":\n");

    assertThat(loaded.configuration()).isPresent();
    assertThat(loaded.text()).contains("\"" + key + "\" has no value, and counts as " + meaning);
  }

  @Test
  void anEmptyListOrAKeyThatIsLeftOutGetsNoWarning() throws IOException {
    assertThat(read(PEOPLE + "shipped: []\nrunbooks: []\n").problems()).isEmpty();
  }

  @Test
  void aMemberWithoutSettingsGetsNoWarning() throws IOException {
    assertThat(read(PEOPLE.replace("aiko: {}", "aiko: ")).problems()).isEmpty();
  }
}
