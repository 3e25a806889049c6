package dev.tasuki.configuration.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class IntegrationsReaderTest {
  @TempDir Path folder;

  private Loaded read(String keys) throws IOException {
    String text =
        """
        clusters: { lab: { in-cluster: true } }
        alerts: { main: { source: alertmanager, tokens: [env:TOKEN], targets: [lab], %s } }
        """
            .formatted(keys);
    return ConfigurationReader.read(
        Files.writeString(folder.resolve("tasuki.yml"), text), new TreeMap<>());
  }

  private AlertSettings settings(String keys) throws IOException {
    return read(keys).configuration().orElseThrow().alerts().firstEntry().getValue().settings();
  }

  @Test
  void aPollTakesABaseUrlInPlaceOfAService() throws IOException {
    assertThat(
            settings("poll: { cluster: lab, url: 'https://am.test/prefix/' }")
                .poll()
                .orElseThrow()
                .url())
        .contains("https://am.test/prefix");
    assertThat(
            read("poll: { cluster: lab, url: 'https://am.test', service: 'ops/am:9093' }").text())
        .contains("has both");
    assertThat(read("poll: { cluster: lab, url: 'https://am.test/api/v2/alerts' }").text())
        .contains("must end before /api");
    assertThat(read("poll: { cluster: lab, url: 'https://am.test?a=b' }").text())
        .contains("cannot have a query");
  }

  @Test
  void theReplicaLabelsCanBeReplacedOrSwitchedOff() throws IOException {
    assertThat(settings("start: diagnose").replicaLabels().names()).contains("prometheus_replica");
    assertThat(settings("replica-labels: [ha]").replicaLabels().names()).containsExactly("ha");
    assertThat(settings("replica-labels: []").replicaLabels().names()).isEmpty();
  }
}
