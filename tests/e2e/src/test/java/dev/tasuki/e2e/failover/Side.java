package dev.tasuki.e2e.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.e2e.Cli;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One region: a Temporal cluster, a worker and a starter, their stores and their keys. It reaches
 * the witness and the other side's journal through links, which go away when it is cut off.
 */
final class Side implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(4);

  final Cluster temporal;
  final Path folder;
  private final SigningKeys starterKeys;
  private final SigningKeys journalKeys;
  private final List<Integer> ports = Stream.generate(Ports::free).limit(3).toList();
  private Optional<ChildProcess> running = Optional.empty();

  Side(String name, int firstVersion, Path root) throws IOException {
    folder = root.resolve(name);
    temporal = new Cluster(name, firstVersion, folder.resolve("temporal"));
    starterKeys = SigningKeys.make(name);
    journalKeys = SigningKeys.make(name);
    Files.createDirectories(folder.resolve("stores/journal"));
    Files.createDirectories(folder.resolve("stores/evidence"));
    secret("starter.key", starterKeys.privateText());
    secret("journal.key", journalKeys.privateText());
  }

  String name() {
    return temporal.name;
  }

  private void secret(String file, String text) throws IOException {
    Files.setPosixFilePermissions(
        Files.writeString(folder.resolve(file), text),
        PosixFilePermissions.fromString("rw-------"));
  }

  /** Writes tasuki.yml, with these values in place of the template's words. */
  void configure(Side other, String historyKey, Map<String, String> values) throws IOException {
    secret("history.key", historyKey);
    String text =
        Cluster.resource("tasuki.yml", ports)
            .replace("CLUSTER", name())
            .replace("TEMPORAL", temporal.address());
    for (String person : List.of("aiko", "ben")) {
      String token = "tsk_" + person.repeat(16);
      secret(person + ".token", token);
      text = text.replace("TOKEN_" + person, Json.digestOfText(token));
    }
    for (Map.Entry<String, String> value : values.entrySet()) {
      text = text.replace(value.getKey(), value.getValue());
    }
    Files.writeString(
        configuration(),
        text.replace("JOURNAL_KEYS", publicKeys(other, side -> side.journalKeys))
            .replace("STARTER_KEYS", publicKeys(other, side -> side.starterKeys)));
  }

  private String publicKeys(Side other, Function<Side, SigningKeys> kind) {
    return Stream.of(this, other)
        .map(kind)
        .map(keys -> "{ id: %s, public: \"%s\" }".formatted(keys.id(), keys.publicText()))
        .collect(Collectors.joining(", "));
  }

  Path configuration() {
    return folder.resolve("tasuki.yml");
  }

  /** Makes a place outside this region reachable under this name. */
  void reach(String name, Path outside) throws IOException {
    lose(name);
    Files.createSymbolicLink(folder.resolve(name), outside);
  }

  void lose(String name) throws IOException {
    Files.deleteIfExists(folder.resolve(name));
  }

  /** Starts worker and starter in one process, and waits until both are ready. */
  void startTasuki() {
    Installation installation = Installation.at(TestingTasuki.home());
    List<String> options =
        new ArrayList<>(
            List.of("-Xmx320m", "-Xlog:disable", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    options.addAll(installation.archivingCombined("failover", System.getenv()));
    List<String> command = new ArrayList<>(installation.command(Program.COMBINED, options));
    command.addAll(List.of("--config", configuration().toString()));
    running =
        Optional.of(
            ChildProcess.start(
                new ChildProcess.Launch(name(), command, new TreeMap<>(), folder.resolve("log"))));
    running.get().awaitReady(PATIENCE, () -> Http.ok(health(1)) && Http.ok(health(2)));
  }

  private String health(int port) {
    return "http://127.0.0.1:" + ports.get(port) + "/health/ready";
  }

  /** It leaves an archive of its classes, by which later starts are quicker. */
  void stopTasuki() {
    running.ifPresent(process -> process.stop(PATIENCE));
  }

  void kill() {
    running.ifPresent(ChildProcess::kill);
    temporal.kill();
  }

  String log() {
    return contentOf(folder.resolve("log").toFile());
  }

  /** Types a command of this side's starter. */
  Cli.Said type(String person, String words) {
    List<String> all = new ArrayList<>(List.of(words.split(" ", -1)));
    all.addAll(List.of("--server", "http://127.0.0.1:" + ports.getFirst()));
    all.addAll(List.of("--credentials", folder.resolve(person + ".token").toString()));
    return Cli.run(all);
  }

  /** Types a command that reads this side's tasuki.yml. */
  Cli.Said administer(String words) {
    List<String> all = new ArrayList<>(List.of(words.split(" ", -1)));
    all.addAll(List.of("--config", configuration().toString()));
    return Cli.run(all);
  }

  /** Starts a run, and returns its id. A cluster takes starts a moment after its failover. */
  String start(String runbook, String entry) {
    String words =
        "start %s -p entry=%s --mode execute --reason test --yes --output json"
            .formatted(runbook, entry);
    List<Cli.Said> said = new ArrayList<>();
    var _ =
        Await.until(
            Duration.ofMinutes(1),
            () ->
                said.add(type("aiko", words)) && !said.getLast().text().contains("is the standby"));
    assertThat(said.getLast().code()).as(said.getLast().text()).isZero();
    return Json.read(said.getLast().text().lines().toList().getLast(), JsonNode.class)
        .path("id")
        .asText();
  }

  /** Empty while no worker shows it. */
  Optional<RunView> view(String run) {
    String text = type("aiko", "show " + run + " --output json").text().strip();
    return Optional.of(text)
        .filter(it -> it.contains("\"steps\""))
        .map(it -> Json.read(it, RunPage.class).view());
  }

  @Override
  public void close() throws IOException {
    kill();
    temporal.close();
  }
}
