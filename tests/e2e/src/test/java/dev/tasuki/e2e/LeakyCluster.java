package dev.tasuki.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/**
 * Serves a recording of a pod that crashes, with random secrets in its log, command, variables and
 * probe.
 */
final class LeakyCluster implements AutoCloseable {
  static final String NAMESPACE = "rules-crash-without-release";
  static final String POD = "Pod/single";

  private static final Path RECORDING =
      TestingTasuki.home()
          .resolve(
              "libs/diagnosis/src/test/resources/faults/recorded/crash-without-release.broken.json.gz");
  private static final Path LINES =
      TestingTasuki.home().resolve("libs/catalogue/src/test/resources/masking/secret-lines.txt");

  /** By the text that each was planted in. */
  final SortedMap<String, String> secrets = new TreeMap<>();

  private final Random random = new Random(61);
  private final JsonNode objects;
  private final String log;
  private final LoopbackHttp http;

  LeakyCluster() throws IOException {
    try (InputStream in = new GZIPInputStream(Files.newInputStream(RECORDING))) {
      objects = Json.mapper().readTree(in).path("objects");
    }
    ObjectNode container =
        (ObjectNode)
            of("pods")
                .filter(pod -> POD.endsWith(name(pod)))
                .findFirst()
                .orElseThrow()
                .at("/spec/containers/0");
    container
        .putArray("command")
        .add("sh")
        .add("-c")
        .add(plant("mysql -h db -p@@ && curl -u me:@@ http://db/"));
    container
        .putArray("env")
        .addObject()
        .put("name", "CACHE")
        .put("value", plant("redis://:@@@cache:6379"));
    container
        .putObject("readinessProbe")
        .putObject("httpGet")
        .put("port", 80)
        .put("path", plant("/ready?access_token=@@"));
    log =
        Stream.concat(
                Files.readAllLines(LINES).stream().filter(line -> !line.startsWith("# ")),
                Stream.of("FATAL cannot open app:@@@tcp(db:3306)/app for @@@example.com"))
            .map(line -> Instant.now() + " " + plant(line) + "\n")
            .collect(Collectors.joining());
    http = LoopbackHttp.start(0, request -> Optional.of(answer(request.path())));
  }

  /** Adds it to a sandbox, as the cluster {@code leaky}. */
  void addTo(Sandbox sandbox) throws IOException {
    Files.writeString(
        sandbox.folder().resolve("leaky"),
        """
        apiVersion: v1
        kind: Config
        current-context: x
        contexts: [{ name: x, context: { cluster: c, user: u } }]
        clusters: [{ name: c, cluster: { server: "%s" } }]
        users: [{ name: u, user: { token: t } }]
        """
            .formatted(http.url()));
    sandbox.configure(yaml ->
        yaml.replace(
            "\nclusters:\n",
            "\nclusters:\n  leaky: { environment: staging, kubeconfig: leaky, context: x }\n"));
  }

  private String plant(String text) {
    return text.replace(
        "@@",
        secrets.computeIfAbsent(
            text, _ -> "Zq7" + Long.toString(random.nextLong(1L << 60, 1L << 62), 36)));
  }

  private LoopbackHttp.Response answer(String path) {
    List<String> parts = List.of(path.split("/", -1)).reversed();
    if (parts.getFirst().equals("log")) {
      return new LoopbackHttp.Response(200, "text/plain", Content.of(log));
    }
    Optional<JsonNode> one =
        of(parts.get(1)).filter(object -> name(object).equals(parts.getFirst())).findFirst();
    return LoopbackHttp.Response.json(
        200,
        one.isPresent()
            ? one.get()
            : Map.of("metadata", Map.of(), "items", of(parts.getFirst()).toList()));
  }

  private Stream<JsonNode> of(String plural) {
    return objects
        .valueStream()
        .filter(object -> plural.equalsIgnoreCase(object.path("kind").asText() + "s"));
  }

  private static String name(JsonNode object) {
    return object.at("/metadata/name").asText();
  }

  @Override
  public void close() {
    http.close();
  }
}
