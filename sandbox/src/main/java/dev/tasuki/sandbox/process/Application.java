package dev.tasuki.sandbox.process;

import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import dev.tasuki.runbook.library.FileWatch;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One of our own applications, started as a JVM of its own with a small heap. */
public enum Application {
  WORKER(Program.WORKER),
  STARTER(Program.STARTER);

  // Without an archive of classes, a start took over three minutes on two very busy cores. One that
  // fails is noticed at once.
  private static final Duration PATIENCE = Duration.ofMinutes(8);

  private final Program program;

  Application(Program program) {
    this.program = program;
  }

  /**
   * The launch settings of an application.
   *
   * @param configuration path of {@code tasuki.yml}
   * @param managementPort the port that reports readiness
   * @param environment this process's environment, used to locate the user's folders
   */
  public record Place(
      Installation installation,
      Path configuration,
      int managementPort,
      Map<String, String> environment,
      Path log) {}

  public String module() {
    return program.module();
  }

  /**
   * Starts it without waiting.
   *
   * @throws RunbookException with {@link RunbookError#TOOL_MISSING} when it is not there
   */
  public ChildProcess launch(Place place) {
    return launch(place, false);
  }

  /** The same; a starter may follow the files in its folders of runbooks. */
  public ChildProcess launch(Place place, boolean reloadsRunbooks) {
    return ChildProcess.start(describe(place, reloadsRunbooks));
  }

  /** Returns what {@link #launch} would start. */
  public ChildProcess.Launch describe(Place place, boolean reloadsRunbooks) {
    List<String> options =
        new ArrayList<>(
            List.of(
                "-Xmx160m",
                "-XX:MetaspaceSize=128m",
                "-Xss512k",
                "-XX:+UseCompactObjectHeaders",
                "-XX:TrimNativeHeapInterval=5000",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1"));

    options.add("-D" + FileWatch.RELOAD + "=" + reloadsRunbooks);
    options.addAll(place.installation().archiving(program, place.environment()));
    options.addAll(List.of("-Xlog:cds=off", "-Xlog:cds+dynamic=off"));
    List<String> command = new ArrayList<>(place.installation().command(program, options));
    command.addAll(List.of("--config", place.configuration().toString()));
    return new ChildProcess.Launch(module(), command, new TreeMap<>(), place.log());
  }

  /** Whether one has left an archive of its classes, by which this one starts quicker. */
  public boolean archived(Place place) {
    return place.installation().archived(program, place.environment());
  }

  /** Waits until a launched one serves. */
  public ChildProcess awaitReady(ChildProcess launched, Place place) {
    return awaitReady(launched, place, () -> {});
  }

  /** The same, but ends the wait as soon as the check of what it depends on throws. */
  public ChildProcess awaitReady(ChildProcess launched, Place place, Runnable check) {
    String ready = "http://127.0.0.1:" + place.managementPort() + "/health/ready";
    return launched.awaitReady(
        PATIENCE,
        () -> {
          check.run();
          return Http.ok(ready);
        });
  }
}
