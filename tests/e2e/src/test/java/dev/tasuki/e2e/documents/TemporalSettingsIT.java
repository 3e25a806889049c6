package dev.tasuki.e2e.documents;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import dev.tasuki.sandbox.tools.ToolsCache;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The dynamic configuration of {@code docs/operate/operations.md}. The development server reads no
 * such file, so it gets each key and value as a flag.
 */
final class TemporalSettingsIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String REFUSED = "Failed to convert value";

  private final ObjectNode settings = ShownConfiguration.TEMPORAL_DYNAMIC_CONFIG.tree();

  @TempDir Path folder;

  @Test
  void eachSettingIsAListOfValuesAsTheFileNeedsIt() {
    assertThat(settings)
        .isNotEmpty()
        .allMatch(values -> values.isArray() && values.size() == 1 && values.get(0).has("value"));
  }

  @Test
  void theServerTakesTheValues() {
    try (ChildProcess server = start(values -> values.at("/0/value").toString())) {
      assertThat(log(server)).doesNotContainIgnoringCase(REFUSED);
    }
  }

  /**
   * It ignores an unknown key in silence, and complains of a wrong value of a key that it reads.
   */
  @Test
  void theServerReadsEveryKey() {
    List<String> keys =
        settings.propertyStream().map(one -> one.getKey().toLowerCase(Locale.ROOT)).toList();
    try (ChildProcess server = start(_ -> "\"no number\"")) {
      var _ = Await.until(PATIENCE, () -> keys.stream().allMatch(log(server)::contains));
      assertThat(log(server)).containsIgnoringCase(REFUSED).contains(keys);
    }
  }

  private ChildProcess start(Function<JsonNode, String> value) {
    int http = Ports.free();
    List<String> command =
        new ArrayList<>(
            List.of(
                OtherPrograms.fetch(ToolsCache::fetch).temporal().toString(),
                "server",
                "start-dev",
                "--headless",
                "--ip=127.0.0.1",
                "--port=" + Ports.free(),
                "--http-port=" + http,
                "--db-filename=" + folder.resolve("temporal.db"),
                "--sqlite-pragma=synchronous=off",
                "--log-level=warn"));
    for (Map.Entry<String, JsonNode> setting : settings.properties()) {
      command.add(
          "--dynamic-config-value=" + setting.getKey() + "=" + value.apply(setting.getValue()));
    }
    return ChildProcess.start(
            new ChildProcess.Launch("Temporal", command, new TreeMap<>(), folder.resolve("log")))
        .awaitReady(
            PATIENCE, () -> Http.ok("http://127.0.0.1:" + http + "/api/v1/namespaces/default"));
  }

  private static String log(ChildProcess server) {
    try {
      return Files.readString(server.log()).toLowerCase(Locale.ROOT);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
