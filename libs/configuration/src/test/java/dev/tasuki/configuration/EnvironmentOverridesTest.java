package dev.tasuki.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.tasuki.configuration.targets.ClusterAccess.Login;
import dev.tasuki.values.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnvironmentOverridesTest {
  @TempDir Path folder;

  @Test
  void variablesOverrideKeysOfTheFileAndOfEntriesThatItNames() throws IOException {
    Loaded loaded =
        read(
            "clusters: { prod-a: { kubeconfig: a.yml } }",
            Map.of(
                "TASUKI_TEMPORAL_ADDRESS", "other:7233",
                "TASUKI_STARTER_MANAGEMENT_PORT", "9999",
                "TASUKI_CLUSTERS_PROD_A_KUBECONFIG", "b.yml",
                "TASUKI_CONFIG", "ignored"));
    assertThat(loaded.problems()).isEmpty();
    TasukiConfiguration read = loaded.configuration().orElseThrow();
    assertThat(read.temporal().address()).isEqualTo("other:7233");
    assertThat(read.starter().managementPort()).isEqualTo(9999);
    assertThat(read.clusters().values())
        .extracting(cluster -> cluster.access().login())
        .containsExactly(new Login.Kubeconfig(List.of(folder.resolve("b.yml")), Optional.empty()));
  }

  @Test
  void policyAndPeopleCannotBeOverriddenFromOutside() throws IOException {
    Loaded loaded = read("", Map.of("TASUKI_POLICY_GATES", "none", "TASUKI_PEOPLE_MEMBERS", "eve"));
    assertThat(loaded.configuration().orElseThrow().people().members()).isEmpty();
    assertThat(loaded.configuration().orElseThrow().policy().gates()).hasSize(2);
  }

  @Test
  void aWrongVariableIsToldByItsNameAndAMisspelledOneIsAWarning() throws IOException {
    Loaded loaded =
        read("", Map.of("TASUKI_STARTER_PORT", "tcp://10.0.0.1", "TASUKI_TEMPORAL_ADRESS", "a:1"));
    assertThat(loaded.problems())
        .extracting(problem -> problem.place().file(), Problem::message)
        .containsExactly(
            tuple("TASUKI_STARTER_PORT", "\"tcp://10.0.0.1\" is no port"),
            tuple(
                "TASUKI_TEMPORAL_ADRESS",
                "the variable \"TASUKI_TEMPORAL_ADRESS\" overrides no key and is ignored"));
    assertThat(loaded.configuration()).isEmpty();
  }

  private Loaded read(String text, Map<String, String> environment) throws IOException {
    Path file = Files.writeString(folder.resolve("tasuki.yml"), text);
    return ConfigurationReader.read(file, new TreeMap<>(environment));
  }
}
