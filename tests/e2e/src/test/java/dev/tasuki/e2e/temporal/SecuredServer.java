package dev.tasuki.e2e.temporal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.Resources;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.e2e.documents.OtherPrograms;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.tools.ToolsCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The released Temporal server, which requires a client certificate or a token. */
final class SecuredServer implements AutoCloseable {
  static final String NAMESPACE = "runs";

  private static final Duration PATIENCE = Duration.ofMinutes(4);

  private final Path program = OtherPrograms.fetch(TestTools::fetchTemporalServer);
  private final Path command = OtherPrograms.fetch(ToolsCache::fetch).temporal();
  private final List<Integer> ports = Stream.generate(Ports::free).limit(12).toList();
  private final Path folder;
  private Optional<ChildProcess> running = Optional.empty();

  SecuredServer(Path folder) throws IOException {
    this.folder = Files.createDirectory(folder);
    Files.writeString(
        folder.resolve("dynamic.yaml"),
        "system.forceSearchAttributesCacheRefreshOnRead: [{ value: true }]");
  }

  String address() {
    return "127.0.0.1:" + ports.get(2);
  }

  String openAddress() {
    return "127.0.0.1:" + ports.get(4);
  }

  String metrics() {
    return "http://127.0.0.1:" + ports.get(1) + "/metrics";
  }

  /**
   * Starts it, or starts it again on the same data. It trusts only this CA, and has a certificate
   * of it.
   *
   * @param tokenKeys URL of the keys that sign tokens; absent: it requires client certificates
   */
  void start(Issued authority, Optional<String> tokenKeys) throws IOException {
    running.ifPresent(before -> before.stop(PATIENCE));
    close();
    Issued own = authority.issue(Issued.SERVER);
    own.writeCertificate(folder.resolve("server.crt"));
    own.writeKey(folder.resolve("server.key"));
    authority.writeCertificate(folder.resolve("clients.crt"));
    String authorization =
        "{ authorizer: default, claimMapper: default, jwtKeyProvider: { keySourceURIs: [\"URL\"] } }";
    String text =
        Pattern.compile("PORT_(.)")
            .matcher(Resources.toString(Resources.getResource(getClass(), "server.yaml"), UTF_8))
            .replaceAll(port -> ports.get(Integer.parseInt(port.group(1), 16)).toString())
            .replace("MUTUAL", Boolean.toString(tokenKeys.isEmpty()))
            .replace(
                "AUTHORIZATION",
                tokenKeys.map(url -> authorization.replace("URL", url)).orElse("{}"))
            .replace("FOLDER", folder.toString());
    Path file = Files.writeString(folder.resolve("server.yaml"), text);
    List<String> start =
        new ArrayList<>(
            List.of(
                program.toString(), "--config-file", file.toString(), "--allow-no-auth", "start"));
    Stream.of("frontend", "internal-frontend", "matching", "history", "worker")
        .forEach(service -> start.add("--service=" + service));
    running =
        Optional.of(
            ChildProcess.start(
                new ChildProcess.Launch(
                    "Temporal server", start, new TreeMap<>(), folder.resolve("log"))));
    running.get().awaitReady(PATIENCE, this::hasNamespace);
  }

  private boolean hasNamespace() {
    if (administer("workflow", "count").code() == 0) {
      return true;
    }
    var _ = administer("operator", "namespace", "create", "--retention", "72h");
    return false;
  }

  private ProgramOutput administer(String... words) {
    List<String> all = new ArrayList<>(List.of(command.toString()));
    all.addAll(List.of(words));
    all.addAll(List.of("--address", openAddress(), "--namespace", NAMESPACE));
    return ProgramOutput.of(all);
  }

  /** Runs a line in a shell that has the {@code temporal} command. */
  ProgramOutput type(String line) {
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", line);
    shell.environment().put("PATH", command.getParent() + ":" + System.getenv("PATH"));
    return ProgramOutput.of(shell);
  }

  @Override
  public void close() {
    running.ifPresent(ChildProcess::close);
  }
}
