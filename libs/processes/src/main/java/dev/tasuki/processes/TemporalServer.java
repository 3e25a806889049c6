package dev.tasuki.processes;

import dev.tasuki.runs.view.RunAttribute;
import dev.tasuki.values.json.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A real Temporal server with a database file; started again on the same file it goes on where it
 * was.
 */
public final class TemporalServer {
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  /**
   * Temporal's defaults suit a cluster. Its idle partitions and workers cost memory and processor
   * time.
   */
  private static final List<String> FOR_ONE_MACHINE =
      List.of(
          "matching.numTaskqueueReadPartitions=1",
          "matching.numTaskqueueWritePartitions=1",
          "history.transferProcessorSchedulerWorkerCount=64",
          "history.timerProcessorSchedulerWorkerCount=32",
          "history.visibilityProcessorSchedulerWorkerCount=16",
          "history.memoryTimerProcessorSchedulerWorkerCount=8",
          "history.ReplicationProcessorSchedulerWorkerCount=1",
          "history.ReplicationLowPriorityProcessorSchedulerWorkerCount=1");

  private TemporalServer() {}

  /**
   * How to start it.
   *
   * @param binary the {@code temporal} command
   * @param httpPort of the server's own HTTP API, which tells when it is ready
   * @param uiPort of the Web UI; 0 for none
   * @param history events of one execution after which the server suggests that a run goes on in a
   *     new one; 0 for the server's own measure
   * @param codec the address of the Web UI's codec server; empty for none
   */
  public record Options(
      Path binary,
      Path database,
      Path log,
      int port,
      int httpPort,
      int uiPort,
      int history,
      String codec) {
    /** With the server's own measure of a long history. */
    public Options(Path binary, Path database, Path log, int port, int httpPort, int uiPort) {
      this(binary, database, log, port, httpPort, uiPort, 0, "");
    }

    /** {@code host:port}, as clients want it. */
    public String address() {
      return "127.0.0.1:" + port;
    }
  }

  /** Starts it, ready for Tasuki, and waits until it serves. */
  public static ChildProcess start(Options options) {
    return start(options, List.of(RunAttribute.values()));
  }

  /** Starts one that has never heard of Tasuki, and waits until it serves. */
  public static ChildProcess startBare(Options options) {
    return start(options, List.of());
  }

  /** Returns the arguments that every Temporal on a database file gets, in a list to add to. */
  public static List<String> arguments(Path database, int port, List<RunAttribute> attributes) {
    List<String> arguments = new ArrayList<>(List.of("server", "start-dev"));
    setting(arguments, "--ip", "127.0.0.1");
    setting(arguments, "--port", Integer.toString(port));
    setting(arguments, "--db-filename", database.toString());
    setting(arguments, "--sqlite-pragma", "journal_mode=wal");
    // By default, every workflow task waits for a grid of 50 ms.
    setting(arguments, "--dynamic-config-value", "history.transferProcessorMaxPollRPS=1000");
    setting(arguments, "--dynamic-config-value", "history.timerProcessorMaxPollRPS=1000");
    FOR_ONE_MACHINE.forEach(value -> setting(arguments, "--dynamic-config-value", value));
    for (RunAttribute attribute : attributes) {
      setting(arguments, "--search-attribute", attribute.word() + "=" + attribute.type());
    }
    return arguments;
  }

  private static ChildProcess start(Options options, List<RunAttribute> attributes) {
    List<String> command = arguments(options.database(), options.port(), attributes);
    command.addFirst(options.binary().toString());
    setting(command, "--http-port", Integer.toString(options.httpPort()));
    setting(command, "--log-level", "warn");
    if (options.history() > 0) {
      setting(
          command,
          "--dynamic-config-value",
          "limit.historyCount.suggestContinueAsNew=" + options.history());
    }
    // By default, every use of a search attribute reads their list from the database.
    setting(
        command, "--dynamic-config-value", "system.forceSearchAttributesCacheRefreshOnRead=false");
    // By default, every commit waits for the disk.
    setting(command, "--sqlite-pragma", "synchronous=normal");
    if (options.uiPort() > 0) {
      setting(command, "--ui-port", Integer.toString(options.uiPort()));
      setting(command, "--ui-codec-endpoint", options.codec());
    } else {
      command.add("--headless");
    }
    String ready = "http://127.0.0.1:" + options.httpPort() + "/api/v1/namespaces/default";
    return ChildProcess.start(
            new ChildProcess.Launch("Temporal server", command, new TreeMap<>(), options.log()))
        .awaitReady(PATIENCE, () -> Http.ok(ready));
  }

  /** Creates a namespace, unless it exists. */
  public static void ensureNamespace(int httpPort, String name) {
    String all = "http://127.0.0.1:" + httpPort + "/api/v1/namespaces";
    if (!Http.ok(all + "/" + URLEncoder.encode(name, StandardCharsets.UTF_8))) {
      Http.post(
          all, Json.write(Map.of("namespace", name, "workflowExecutionRetentionPeriod", "86400s")));
    }
  }

  private static void setting(List<String> command, String flag, String value) {
    command.add(flag);
    command.add(value);
  }
}
