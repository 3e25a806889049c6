package dev.tasuki.testing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Writes the CPU seconds of each test class to {@code target/cpu-seconds}, for {@link
 * BuildSummaryApplication}. They include the processes that the test JVM has started, so the first
 * class that needs a shared server pays for its start. A process whose parent was killed is not
 * counted. It measures only on Linux.
 */
public final class CpuTime implements BeforeAllCallback {
  private static final Duration TICK = Duration.ofMillis(10);

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    if (!Files.exists(Path.of("/proc/self/stat"))) {
      return;
    }
    Path file =
        Files.createDirectories(Path.of("target", "cpu-seconds"))
            .resolve(context.getRequiredTestClass().getName());
    Duration before = used();
    // JUnit closes the store after the class's own fixtures, so their shutdown counts too.
    AutoCloseable atEnd =
        () -> Files.writeString(file, used().minus(before).toMillis() / 1000.0 + "\n");
    context.getStore(ExtensionContext.Namespace.create(CpuTime.class)).put(file, atEnd);
  }

  /** The time of this JVM and of its descendants, whether they are running or have ended. */
  static Duration used() {
    ProcessHandle self = ProcessHandle.current();
    return TICK.multipliedBy(
        Stream.concat(Stream.of(self), self.descendants()).mapToLong(CpuTime::ticks).sum());
  }

  /** The sum of utime, stime, cutime and cstime, as proc_pid_stat(5) calls them. */
  private static long ticks(ProcessHandle process) {
    String stat;
    try {
      stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"), ISO_8859_1);
    } catch (IOException e) {
      if (process.isAlive()) {
        throw new UncheckedIOException(e);
      }
      // It has just ended, and its time has passed to its parent.
      return 0;
    }
    String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return Arrays.stream(afterName, 11, 15).mapToLong(Long::parseLong).sum();
  }
}
