package dev.tasuki.protocol.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.runs.signed.Person;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules of {@code policy.may} that cover only some targets of an environment. */
final class RuleTargetsTest {
  private static final Person AIKO = new Person("aiko", List.of("@team"));
  private static final String FIX = "gitops-fix";

  @TempDir private Path folder;

  private Loaded read(String token, String more) throws IOException {
    String file =
        """
        clusters:
          lab: { environment: production, owner: "@team", kubeconfig: k, change: { token-file: secrets/%s } }
          lab2: { environment: production, owner: "@team", kubeconfig: k }
          lab3: { environment: production, owner: "@team", kubeconfig: k, change: { token-file: own.token } }
        rings:
          first: { waves: [{ targets: [lab] }] }
          both: { waves: [{ targets: [lab] }, { targets: [lab2] }] }
        people: { members: { aiko: {} }, groups: { "@team": [aiko] } }
        policy:
          may: [{ verbs: [execute], runbooks: [gitops-fix], environments: [production], who: ["@team"]%s }]
        """
            .formatted(token, more);
    return ConfigurationReader.read(
        Files.writeString(folder.resolve("tasuki.yml"), file), new TreeMap<>());
  }

  private TasukiConfiguration configuration(String token, String more) throws IOException {
    Loaded loaded = read(token, more);
    return loaded.configuration().orElseThrow(() -> new AssertionError(loaded.text()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "lab.change-identity.token | , targets: [lab] | lab first",
        "lab.change-identity.token | '' | lab lab2 lab3 first both",
        "lab.changes.token | , targets: [lab, lab2] | lab lab2 first both"
      })
  void aRuleCoversItsTargets(String token, String more, String covered) throws IOException {
    Allowances rules = Allowances.of(configuration(token, more));

    assertThat(
            Stream.of("lab", "lab2", "lab3", "first", "both")
                .filter(name -> rules.may(AIKO, Verb.EXECUTE, FIX, name, "production")))
        .containsExactly(covered.split(" ", -1));
  }

  @Test
  void aRuleThatWasWrittenForOneClusterWithoutNamingItIsAnError() throws IOException {
    Loaded loaded = read("lab.changes.token", "");

    assertThat(loaded.configuration()).isEmpty();
    assertThat(loaded.text()).contains(FIX, "targets: [lab]");
  }

  @Test
  void itGivesNoOtherRightOnAnotherClusterAndTheRefusalNamesThatOne() throws IOException {
    Allowances rules = Allowances.of(configuration("t", ", targets: [lab]"));

    assertThat(rules.mayCommand(AIKO, FIX, "lab", "production", "execute")).isTrue();
    assertThat(rules.mayCommand(AIKO, FIX, "lab2", "production", "execute")).isFalse();
    assertThat(rules.mayAnything(AIKO, Verb.EXECUTE, "lab2", "production")).isFalse();
    assertThatThrownBy(() -> rules.check(AIKO, Verb.EXECUTE, FIX, "lab2", "production"))
        .hasMessageEndingWith(": tasuki allow workload-fixes --cluster lab2");
    assertThatThrownBy(() -> rules.check(AIKO, Verb.EXECUTE, FIX, "lab3", "production"))
        .hasMessageContaining("has to list \"lab3\" under \"targets\"");
  }

  @Test
  void anUnknownTargetIsAnError() throws IOException {
    assertThat(read("t", ", targets: [lap]").configuration()).isEmpty();
  }
}
