package dev.tasuki.sandbox.process;

import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;

/** Runs moto, a fake of AWS. Its state is lost when it stops. */
public final class MotoServer {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private MotoServer() {}

  /**
   * Starts it and waits until it serves.
   *
   * @param python of the virtual environment that moto is installed in
   */
  public static ChildProcess start(Path python, int port, Path log) {
    List<String> command =
        List.of(
            python.toString(),
            "-m",
            "moto.server",
            "-H",
            "127.0.0.1",
            "-p",
            Integer.toString(port));
    return ChildProcess.start(new ChildProcess.Launch("moto", command, new TreeMap<>(), log))
        .awaitReady(PATIENCE, () -> Http.ok("http://127.0.0.1:" + port + "/moto-api/"));
  }

  /** Deletes all resources. */
  public static void reset(int port) {
    Http.post("http://127.0.0.1:" + port + "/moto-api/reset", "{}");
  }

  /** From now on, the same requests create resources with the same ids in every sandbox. */
  public static void seed(int port) {
    Http.post("http://127.0.0.1:" + port + "/moto-api/seed?a=1", "{}");
  }
}
