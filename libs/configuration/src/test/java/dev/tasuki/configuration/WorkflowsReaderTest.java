package dev.tasuki.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.temporal.TemporalAccess;
import dev.tasuki.configuration.workflow.DeclaredWorkflow;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WorkflowsReaderTest {
  private static final String USUAL = "namespace: billing, risk: disruptive, ";

  private static Loaded read(String keys) {
    return ConfigurationReader.read(
        Path.of("tasuki.yml"),
        "workflows: { billing.drain: { task-queue: ops, type: Drain, %s } }".formatted(keys),
        new TreeMap<>(Map.of("TEMPORAL_API_KEY", "own")),
        _ -> {});
  }

  private static DeclaredWorkflow workflow(String keys) {
    TasukiConfiguration configuration = read(USUAL + keys).configuration().orElseThrow();
    assertThat(configuration.ownActions().all()).hasSize(1);
    return configuration.workflows().firstEntry().getValue();
  }

  @Test
  void anotherServerGetsNeitherTasukisCredentialsNorItsWebUi() {
    assertThat(workflow("").access().apiKey()).isPresent();
    assertThat(workflow("").webUi()).isPresent();
    DeclaredWorkflow other = workflow("temporal: { address: 'other.example.com:7233' }");
    assertThat(other.access()).isEqualTo(TemporalAccess.OPEN);
    assertThat(other.webUi()).isEmpty();
    assertThat(
            workflow("temporal: { address: 'other.example.com:7233', api-key: 'env:KEY' }")
                .access()
                .tls())
        .isPresent();
  }

  @Test
  void theDigestCoversTheAddressAndTheOrderOfArgumentsButNotThatOfKeys() {
    String inputs = "inputs: { a: int, b: optional list of map of json }, ";
    assertThat(
            Stream.of(
                    "",
                    "arguments: [a, b]",
                    "arguments: [b, a]",
                    "temporal: { address: 'other.example.com:7233' }")
                .map(more -> workflow(inputs + more).action().origin()))
        .doesNotHaveDuplicates();
    assertThat(workflow("inputs: { b: optional list of map of json, a: int }"))
        .isEqualTo(workflow(inputs));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          namespace: default, risk: read | is Tasuki's own
          namespace: billing | "risk"
          namespace: billing, risk: read, undo: billing.refill | cannot have an undo
          inputs: { key: list of secret } | cannot take or return a secret
          inputs: { n: integer } | "integer" is no type
          inputs: { n: { type: int } } | must be the name of a type
          outputs: { a.b: int } | is no field name
          inputs: { a: int, b: int }, arguments: [a, a] | exactly once
          outputs: { a: int }, result: int | cannot have both
          timeout: 31d | between 1s and 30d
          targets: [] | "targets"
          targets: [nowhere] | "nowhere"
          temporal: { tls: true } | "address"
          """)
  void aMistakeIsNamed(String keys, String message) {
    Loaded loaded = read(keys.startsWith("namespace") ? keys : USUAL + keys);
    assertThat(loaded.configuration()).isEmpty();
    assertThat(loaded.text()).contains(message);
  }
}
