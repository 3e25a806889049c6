package dev.tasuki.processes;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Watches the processes of {@code tasuki server} or of a sandbox for as long as they run. It acts
 * only when it is called, and only on processes that it was given. One that was ended through
 * {@link ChildProcess#kill} or {@link ChildProcess#stop} has not crashed, and is left alone.
 * Thread-safe.
 */
public final class Supervisor implements AutoCloseable {
  private static final Duration ROUND = Duration.ofMillis(200);
  private static final Duration TO_END = Duration.ofSeconds(30);
  private static final int LONGEST_DELAY_SECONDS = 30;

  /** After a part has run this long, its earlier crashes no longer count. */
  private static final Duration STABLE = Duration.ofMinutes(5);

  private final InstantSource clock;
  private final List<ChildProcess> required = new ArrayList<>();
  private final Map<String, Part> parts = new LinkedHashMap<>();
  private boolean closed;

  /** A part that has ended, or could not be started again after it had ended with this code. */
  public record PartFailure(String name, int exitCode, int inARow, Text reason) {
    long delaySeconds() {
      return (long) Math.min(Math.pow(2, inARow - 1), LONGEST_DELAY_SECONDS);
    }

    public Text text() {
      return Text.of("process.restarting", name, delaySeconds(), reason);
    }
  }

  public Supervisor(InstantSource clock) {
    this.clock = clock;
  }

  /** Watches a process whose crash is the end of everything. The caller still has to end it. */
  public synchronized ChildProcess require(ChildProcess process) {
    required.add(process);
    return process;
  }

  /**
   * Checks the required processes.
   *
   * @throws RunbookException with {@link RunbookError#TOOL_MISSING} and the end of the log of one
   *     that has crashed
   */
  public synchronized void check() {
    for (ChildProcess process : required) {
      if (process.hasCrashed()) {
        throw new RunbookException(RunbookError.TOOL_MISSING, process.crash());
      }
    }
  }

  /** Starts a part that {@link #restartCrashed} keeps running. Does nothing once it is closed. */
  public synchronized void start(String name, Supplier<ChildProcess> launch) {
    if (!closed) {
      parts.put(name, new Part(name, launch));
    }
  }

  /** The latest process of a part; empty if it was never started. */
  public synchronized Optional<ChildProcess> process(String name) {
    return Optional.ofNullable(parts.get(name)).map(part -> part.process);
  }

  /** Restarts the parts whose delay has passed, and returns the failures since the last call. */
  public synchronized List<PartFailure> restartCrashed() {
    List<PartFailure> failures = new ArrayList<>();
    if (!isExiting()) {
      parts.values().forEach(part -> part.restartIfDue().ifPresent(failures::add));
    }
    return failures;
  }

  /** Ctrl-C ends the parts together with this process, which is no crash. */
  private static boolean isExiting() {
    try {
      Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
      return false;
    } catch (IllegalStateException shuttingDown) {
      return true;
    }
  }

  /** Waits for the first crash of a part, for a caller that wants no restarts. */
  public PartFailure awaitCrash() throws InterruptedException {
    List<PartFailure> failures = restartCrashed();
    while (failures.isEmpty()) {
      Thread.sleep(ROUND);
      failures = restartCrashed();
    }
    return failures.getFirst();
  }

  /** Stops the parts gracefully when this process is asked to end. */
  public void closeAtShutdown() {
    Runtime.getRuntime()
        .addShutdownHook(Thread.ofPlatform().name("tasuki-end").unstarted(this::close));
  }

  /** Asks these parts to end, all at once, and kills those that take too long. */
  public synchronized void stop(List<String> names) {
    names.stream()
        .flatMap(name -> process(name).stream())
        .map(process ->
            Await.beside(() -> {
              process.stop(TO_END);
              return process;
            }))
        .toList()
        .forEach(Await::result);
  }

  /** Stops the first part last, since the others need it to finish their work. */
  @Override
  public synchronized void close() {
    closed = true;
    List<String> names = List.copyOf(parts.keySet());
    stop(names.stream().skip(1).toList());
    stop(names);
  }

  private final class Part {
    private final String name;
    private final Supplier<ChildProcess> launch;
    private ChildProcess process;
    private Instant started = clock.instant();
    private Optional<Instant> due = Optional.empty();
    private int failures;

    Part(String name, Supplier<ChildProcess> launch) {
      this.name = name;
      this.launch = launch;
      this.process = launch.get();
    }

    Optional<PartFailure> restartIfDue() {
      if (!process.hasCrashed()) {
        return Optional.empty();
      }
      if (due.isEmpty()) {
        return Optional.of(failed(process.crash()));
      }
      if (clock.instant().isBefore(due.get())) {
        return Optional.empty();
      }
      started = clock.instant();
      try {
        process = launch.get();
        due = Optional.empty();
        return Optional.empty();
      } catch (RunbookException e) {
        return Optional.of(failed(e.text()));
      }
    }

    private PartFailure failed(Text reason) {
      Instant now = clock.instant();
      failures = now.isAfter(started.plus(STABLE)) ? 1 : failures + 1;
      PartFailure failure = new PartFailure(name, process.exitCode(), failures, reason);
      due = Optional.of(now.plusSeconds(failure.delaySeconds()));
      return failure;
    }
  }
}
