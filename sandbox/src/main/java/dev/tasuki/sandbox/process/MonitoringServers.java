package dev.tasuki.sandbox.process;

import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Starts a real Prometheus or Alertmanager on a port of 127.0.0.1, and waits until it serves. */
public final class MonitoringServers {
  private MonitoringServers() {}

  public static ChildProcess prometheus(Path program, Path folder, int port, String settings)
      throws IOException {
    return start(
        "prometheus",
        program,
        folder,
        port,
        settings,
        "--storage.tsdb.path=" + folder.resolve("data"));
  }

  public static ChildProcess alertmanager(Path program, Path folder, int port, String settings)
      throws IOException {
    return start(
        "alertmanager",
        program,
        folder,
        port,
        settings,
        "--storage.path=" + folder,
        "--cluster.listen-address=");
  }

  private static ChildProcess start(
      String name, Path program, Path folder, int port, String settings, String... flags)
      throws IOException {
    Path file =
        Files.writeString(Files.createDirectories(folder).resolve("settings.yml"), settings);
    // The Alertmanager of the tools cache finds its templates only in its own folder.
    List<String> command =
        new ArrayList<>(
            List.of("sh", "-c", "cd \"${0%/*}\" && exec \"$0\" \"$@\"", program.toString()));
    command.addAll(List.of("--config.file=" + file, "--web.listen-address=127.0.0.1:" + port));
    command.addAll(List.of(flags));
    return ChildProcess.start(
            new ChildProcess.Launch(name, command, new TreeMap<>(), folder.resolve("log")))
        .awaitReady(Duration.ofMinutes(1), () -> Http.ok("http://127.0.0.1:" + port + "/-/ready"));
  }
}
