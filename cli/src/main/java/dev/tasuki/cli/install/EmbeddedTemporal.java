package dev.tasuki.cli.install;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.processes.TemporalServer;
import dev.tasuki.runs.view.RunAttribute;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Temporal's own server on one file, on the loopback address. The server of its Web UI stays off,
 * because it has no sign-in and cannot be made read-only; see {@link WebUiCopy}.
 */
public record EmbeddedTemporal(Path database, String namespace, int port) {
  /** Without it, Temporal forgets a run one day after its end. */
  private static final String RETENTION = "720h";

  /** Its one namespace never changes, and its Web UI lists no workers. */
  private static final List<String> DYNAMIC_CONFIGURATION =
      List.of(
          "system.namespaceCacheRefreshInterval=\"10s\"",
          "frontend.WorkerHeartbeatsEnabled=false",
          // Its own housekeeping has few tasks. It accepts no fewer pollers than these.
          "worker.ScannerMaxConcurrentActivityTaskPollers=1",
          "worker.ScannerMaxConcurrentWorkflowTaskPollers=2",
          "worker.ParentCloseMaxConcurrentActivityTaskPollers=1",
          "worker.ParentCloseMaxConcurrentWorkflowTaskPollers=2",
          // By default no timer is shorter than a second, to allow for the clocks of other
          // machines.
          "history.timerProcessorMaxTimeShift=\"100ms\"");

  /** Empty if the settings name a Temporal that runs elsewhere. */
  public static Optional<EmbeddedTemporal> of(TasukiConfiguration settings) {
    TemporalSettings temporal = settings.temporal();
    String port = temporal.address().substring(temporal.address().lastIndexOf(':') + 1);
    return temporal
        .database()
        .map(file -> new EmbeddedTemporal(file, temporal.namespace(), Integer.parseInt(port)));
  }

  public ProcessBuilder server(TemporalProgram program) {
    List<String> arguments =
        TemporalServer.arguments(database, port, List.of(RunAttribute.values()));
    arguments.addAll(
        List.of(
            "--headless",
            "--namespace=" + namespace,
            "--log-level=error",
            "--sqlite-pragma=synchronous=full",
            // Tasuki speaks gRPC. A web page in the user's browser must not reach the HTTP API.
            "--dynamic-config-value=frontend.httpAllowedHosts=[\"none.invalid\"]"));
    DYNAMIC_CONFIGURATION.forEach(value -> arguments.add("--dynamic-config-value=" + value));
    return program.command(arguments).redirectError(ProcessBuilder.Redirect.INHERIT);
  }

  public boolean listens() {
    return ServerPort.of(this).listens();
  }

  /** Succeeds once the server answers, and so also tells when it is ready. */
  public boolean setRetention(TemporalProgram program) throws IOException, InterruptedException {
    List<String> arguments =
        List.of(
            "operator",
            "namespace",
            "update",
            "--address=127.0.0.1:" + port,
            "--namespace=" + namespace,
            "--retention=" + RETENTION,
            "--command-timeout=30s");
    return program
            .command(arguments)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start()
            .waitFor()
        == 0;
  }
}
