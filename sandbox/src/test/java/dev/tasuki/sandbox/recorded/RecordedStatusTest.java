package dev.tasuki.sandbox.recorded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RecordedStatusTest {
  private static final Path HOME = Path.of(System.getProperty("tasuki.home", ".."));
  private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

  /**
   * A key in YAML or JSON, a put into a tree, or one of the client's builders, or setters that do
   * not copy.
   */
  private static final Pattern WRITES_CONTAINER_STATUS =
      Pattern.compile(
          "ontainerStatuses\\\\?[\"']?\\s*:"
              + "|(put|set|with)\\w*\\(\\s*\"[\\w/]*ontainerStatuses"
              + "|ontainerStatuses\",\\s*List\\.of"
              + "|new Container(Status|State)\\w*\\("
              + "|(set|with|addNew|addTo)(Init|Ephemeral)?ContainerStatus(?!es\\(\\w+\\.getContainerStatuses\\()");

  /** Before a status that no kubelet can be brought to write, with the reason. */
  private static final String EXCUSE = "No kubelet writes this:";

  private final ObjectNode pod =
      Json.read(
          """
          {"metadata": {"name": "api-1", "namespace": "shop", "uid": "u1"},
           "spec": {"containers": [
             {"name": "api", "image": "r.example:443/api:2", "resources": {"limits": {"memory": "1Gi"}}},
             {"name": "proxy", "image": "proxy:1"}]},
           "status": {"qosClass": "Burstable", "reason": "Earlier"}}
          """,
          ObjectNode.class);

  @Test
  void aStatusTakesTheNamesOfItsPodAndEndsNow() {
    JsonNode status = RecordedStatus.named("pod/oom-killed").restarts(5).of(pod, NOW);

    JsonNode api = status.at("/containerStatuses/0");
    assertThat(api.at("/state/waiting/message").asText())
        .isEqualTo("back-off 2m40s restarting failed container=api pod=api-1_shop(u1)");
    assertThat(api.path("restartCount").asInt()).isEqualTo(5);
    assertThat(api.path("imageID").asText()).startsWith("r.example:443/api@sha256:");
    assertThat(api.at("/resources/limits/memory").asText()).isEqualTo("1Gi");
    assertThat(Instant.parse(api.at("/lastState/terminated/finishedAt").asText()))
        .isBetween(NOW.minusSeconds(120), NOW);
    assertThat(status.at("/containerStatuses/1/ready").asBoolean()).isTrue();
    assertThat(status.toString()).contains("[api]").doesNotContain("[main]", "127.0.0.1", "32Mi");
  }

  @Test
  void aPatchRemovesWhatTheRecordingLacks() {
    JsonNode patch = RecordedStatus.named("pod/ready").patchOf(pod);

    assertThat(patch.path("reason").isNull()).isTrue();
    assertThat(patch.path("qosClass").asText()).isEqualTo("Burstable");
  }

  @Test
  void whatWasNotRecordedIsRefused() {
    assertThatThrownBy(() -> RecordedStatus.named("pod/fine")).hasMessageContaining("pod/fine");
    assertThatThrownBy(() -> RecordedStatus.named("pod/completed").exitCode(3))
        .hasMessageContaining("cannot end with 3");
    assertThatThrownBy(() -> RecordedStatus.named("pod/init-crash-loop").of(pod))
        .hasMessageContaining("init container");
  }

  @Test
  void theCommandRecordsExactlyTheFilesThatThereAre() throws IOException {
    Path folder = Path.of("src/main/resources/dev/tasuki/sandbox/recorded");
    List<String> recorded =
        Files.readAllLines(HOME.resolve("tools/nodes/record-statuses")).stream()
            .filter(line -> line.startsWith("record "))
            .map(line -> line.split(" ", 3)[1] + ".json")
            .toList();

    assertThat(files(folder).stream().map(file -> folder.relativize(file).toString()))
        .containsExactlyInAnyOrderElementsOf(recorded);
  }

  @Test
  void noTestFakeOrScenarioWritesAContainerStatusByHand() throws IOException {
    List<Path> sources = new ArrayList<>(files(HOME.resolve("sandbox/src/main")));
    try (Stream<Path> modules = Files.list(HOME)) {
      for (Path module :
          modules.filter(one -> Files.isDirectory(one.resolve("src/test"))).toList()) {
        sources.addAll(files(module.resolve("src/test")));
      }
    }
    List<String> written = new ArrayList<>();
    for (Path file : sources) {
      String name = HOME.relativize(file).toString();
      if (name.matches(".*\\.(java|ya?ml)") && !name.contains("/sandbox/recorded/")) {
        List<String> lines = Files.readAllLines(file);
        for (int i = 0; i < lines.size(); i++) {
          if (WRITES_CONTAINER_STATUS.matcher(lines.get(i)).find()
              && !String.join("", lines.subList(Math.max(0, i - 10), i + 1)).contains(EXCUSE)) {
            written.add(name + ":" + (i + 1));
          }
        }
      }
    }

    assertThat(sources).hasSizeGreaterThan(500);
    assertThat(written)
        .as("take a recorded status by its name, or say \"%s\" and why", EXCUSE)
        .isEmpty();
  }

  private static List<Path> files(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).toList();
    }
  }
}
