package dev.tasuki.e2e.containers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.containers.ImageRegistry;
import dev.tasuki.sandbox.containers.Kubectl;
import dev.tasuki.testing.MarkdownPage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The shell in which a new user types the commands of the install page, with ports that are free on
 * this machine.
 */
final class InstallShell {
  private static final Duration PATIENCE = Duration.ofMinutes(5);
  private static final MarkdownPage PAGE = MarkdownPage.of("docs/start/install.md");

  private final int port = Ports.free();
  private final SortedMap<String, String> variables = new TreeMap<>();
  private final Path folder;

  InstallShell(Path folder, Path release, Kubectl kubectl) {
    this.folder = folder;
    variables.put("KUBECONFIG", kubectl.kubeconfig().toString());
    variables.put("HOME", folder.resolve("home").toString());
    variables.put("USER", "aiko");
    variables.put("JAVA_HOME", System.getProperty("java.home"));
    variables.put(
        "PATH",
        Stream.of(
                release.resolve("bin"),
                kubectl.program().getParent(),
                TestTools.fetchHelm(NeedsContainers.TOOLS).getParent(),
                System.getenv("PATH"))
            .map(Object::toString)
            .collect(Collectors.joining(":")));
    variables.put("TASUKI_SERVER", site());
    variables.put("TASUKI_STARTER_PORT", "" + port);
    variables.put("TASUKI_STARTER_MANAGEMENT_PORT", "" + Ports.free());
    variables.put("TASUKI_WORKER_MANAGEMENT_PORT", "" + Ports.free());
    variables.put("TASUKI_TEMPORAL_ADDRESS", "127.0.0.1:" + Ports.free());
  }

  /** Unpacks the release archive, and gives it the Temporal of the tools cache. */
  static Path unpack(Path folder) throws IOException {
    Path release = HelmRelease.unpack(folder);
    Files.createSymbolicLink(
        release.resolve("lib/temporal"), NeedsContainers.TOOLS.fetchPinnedTemporal());
    return release;
  }

  int port() {
    return port;
  }

  String site() {
    return "http://localhost:" + port;
  }

  /** Types step 3, and waits until the server has restarted its parts. */
  void allow(Path where, ChildProcess server) {
    System.out.println(type(where, command("tasuki allow") + " --yes"));
    assertThat(Await.until(PATIENCE, () -> log(server).split("Tasuki runs at", -1).length == 3))
        .as(() -> log(server))
        .isTrue();
  }

  static String command(String part) {
    return PAGE.blocks("sh").stream()
        .filter(block -> block.contains(part))
        .findFirst()
        .orElseThrow()
        .strip()
        .replace("registry.example.com/ops", ImageRegistry.ADDRESS);
  }

  String type(Path where, String command) {
    ProcessBuilder shell = new ProcessBuilder("sh", "-ec", command).directory(where.toFile());
    shell.environment().putAll(variables);
    return ProgramOutput.of(shell).ofSuccess();
  }

  ChildProcess start(Path where, String command, String saysWhenReady) {
    String line = "cd \"$0\"; " + (command.contains("exec ") ? "" : "exec ") + command;
    ChildProcess process =
        ChildProcess.start(
            new ChildProcess.Launch(
                command,
                List.of("sh", "-ec", line, where.toString()),
                variables,
                folder.resolve(UUID.randomUUID() + ".log")));
    return process.awaitReady(PATIENCE, () -> log(process).contains(saysWhenReady));
  }

  static String log(ChildProcess process) {
    try {
      return Files.readString(process.log());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
