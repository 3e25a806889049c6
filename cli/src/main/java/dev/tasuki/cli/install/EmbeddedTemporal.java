package dev.tasuki.cli.install;

import dev.tasuki.cli.Terminal;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.UserFolder;
import dev.tasuki.runs.view.RunAttribute;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Temporal's own server on one file, on the loopback address and without its Web UI. */
record EmbeddedTemporal(Path program, TasukiConfiguration.Temporal settings, Path database) {
  static final String VERSION = "1.7.0";

  /** Without it, Temporal forgets a run one day after its end. */
  private static final String RETENTION = "720h";

  /** That of the installation, else the pinned one in the user's cache, else that on the PATH. */
  static Optional<Path> find(Path home, TerminalCommand command)
      throws IOException, InterruptedException {
    Terminal terminal = command.terminal();
    Path shipped = home.resolve("lib/temporal");
    Path folder = UserFolder.CACHE.in(terminal.environment()).resolve("tools/temporal-" + VERSION);
    Path cached = folder.resolve("temporal");
    Path fetch = home.resolve("tools/temporal/fetch");
    if (!Files.isExecutable(shipped)
        && !Files.isExecutable(cached)
        && Files.isExecutable(fetch)
        && Stream.of("micromamba", "mamba", "conda")
            .anyMatch(name -> onPath(name, terminal).isPresent())) {
      terminal.complain(command.text("server.fetching", VERSION));
      // It says itself why it has failed, and the PATH is tried then.
      var _ = new ProcessBuilder(fetch.toString(), folder.toString()).inheritIO().start().waitFor();
    }
    return Stream.of(shipped, cached)
        .filter(Files::isExecutable)
        .findFirst()
        .or(() -> onPath("temporal", terminal));
  }

  static Optional<Path> onPath(String name, Terminal terminal) {
    return Stream.of(terminal.variable("PATH").orElse("").split(File.pathSeparator, -1))
        .filter(folder -> !folder.isEmpty())
        .map(folder -> Path.of(folder, name))
        .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
        .findFirst();
  }

  int port() {
    return Integer.parseInt(settings.address().substring(settings.address().lastIndexOf(':') + 1));
  }

  ProcessBuilder server() {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "server",
                "start-dev",
                "--headless",
                "--ip=127.0.0.1",
                "--port=" + port(),
                "--db-filename=" + database,
                "--namespace=" + settings.namespace(),
                "--log-level=error",
                "--sqlite-pragma=journal_mode=wal",
                "--sqlite-pragma=synchronous=full",
                // By default, every workflow task waits for a grid of 50 ms.
                "--dynamic-config-value=history.transferProcessorMaxPollRPS=1000",
                "--dynamic-config-value=history.timerProcessorMaxPollRPS=1000",
                // One machine needs no more, and each idle partition costs processor time.
                "--dynamic-config-value=matching.numTaskqueueReadPartitions=1",
                "--dynamic-config-value=matching.numTaskqueueWritePartitions=1",
                // Tasuki speaks gRPC. A web page in the user's browser must not reach the HTTP API.
                "--dynamic-config-value=frontend.httpAllowedHosts=[\"none.invalid\"]"));
    for (RunAttribute attribute : RunAttribute.values()) {
      arguments.add("--search-attribute=" + attribute.word() + "=" + attribute.type());
    }
    return command(arguments).redirectError(ProcessBuilder.Redirect.INHERIT);
  }

  /** Succeeds once the server answers, and so also tells when it is ready. */
  boolean setRetention() throws IOException, InterruptedException {
    return command(
                List.of(
                    "operator",
                    "namespace",
                    "update",
                    "--address=127.0.0.1:" + port(),
                    "--namespace=" + settings.namespace(),
                    "--retention=" + RETENTION,
                    "--command-timeout=30s"))
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start()
            .waitFor()
        == 0;
  }

  /** The user's settings for other Temporal servers must not reach this one. */
  private ProcessBuilder command(List<String> arguments) {
    ProcessBuilder builder =
        new ProcessBuilder(
            Stream.of(List.of(program.toString()), arguments, List.of("--disable-config-file"))
                .flatMap(List::stream)
                .toList());
    builder.environment().keySet().removeIf(name -> name.startsWith("TEMPORAL_"));
    // It does not start unless it knows a name for its user, which a container may not have.
    builder.environment().putIfAbsent("USER", "tasuki");
    // It collects garbage sooner, and so needs less memory.
    builder.environment().putIfAbsent("GOGC", "40");
    return builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
  }
}
