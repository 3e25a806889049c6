package dev.tasuki.activities.gitops.render.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.activities.gitops.render.NotRendered;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs a process, and kills it at a limit. Its memory is watched, because the kernel's limit on
 * data does not stop one large allocation of a Go program, and macOS has no such limit.
 */
final class BoundedRun {
  private static final int MOST_ERROR_BYTES = 64 << 10;

  /** The memory limit of the chart's pods leaves so much room. */
  private static final long KIBIBYTES_OF_ALL = 512 << 10;

  private static final Map<Process, Long> HELD = new ConcurrentHashMap<>();

  record Ended(int code, String output, String errors) {}

  private BoundedRun() {}

  static Ended of(String name, ProcessBuilder command, RunLimits limits)
      throws NotRendered, IOException, InterruptedException {
    long deadline = System.nanoTime() + limits.time().toNanos();
    Process process = command.start();
    try {
      process.getOutputStream().close();
      Future<byte[]> output =
          inBackground(() -> process.getInputStream().readNBytes(limits.outputBytes() + 1));
      Future<String> errors = inBackground(() -> beginningOf(process.getErrorStream()));
      while (!process.waitFor(ResidentMemory.INTERVAL)) {
        requireRoom(name, process, limits);
        if (output.isDone()) {
          requireWhole(name, output.get(), limits);
        }
        if (System.nanoTime() - deadline > 0) {
          throw late(name, limits);
        }
      }
      byte[] printed = output.get(limits.time().toNanos(), TimeUnit.NANOSECONDS);
      requireWhole(name, printed, limits);
      String said = errors.get(limits.time().toNanos(), TimeUnit.NANOSECONDS);
      if (process.exitValue() != 0 && said.matches("(?s).*fatal error: [^\n]*out of memory.*")) {
        throw outOfMemory(name, limits);
      }
      return new Ended(process.exitValue(), new String(printed, UTF_8), said);
    } catch (TimeoutException stillWriting) {
      throw late(name, limits);
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    } finally {
      kill(process);
      HELD.remove(process);
    }
  }

  /** If all together hold too much, the largest one ends. */
  private static void requireRoom(String name, Process process, RunLimits limits)
      throws NotRendered, IOException {
    long own = ResidentMemory.kibibytesOf(process);
    HELD.put(process, own);
    LongSummaryStatistics all = HELD.values().stream().mapToLong(one -> one).summaryStatistics();
    boolean tooLarge = own > limits.memoryKibibytes();
    if (tooLarge || (all.getSum() > KIBIBYTES_OF_ALL && own == all.getMax())) {
      // It would grow on while a message is made, or its children are looked for.
      process.destroyForcibly();
      throw tooLarge
          ? outOfMemory(name, limits)
          : new NotRendered(Text.of("render-program.busy", name));
    }
  }

  private static void kill(Process process) {
    if (process.isAlive()) {
      List<ProcessHandle> below = process.descendants().toList();
      process.destroyForcibly();
      below.forEach(ProcessHandle::destroyForcibly);
      // Its memory is free before the next one starts.
      process.onExit().join();
    }
  }

  private static void requireWhole(String name, byte[] printed, RunLimits limits)
      throws NotRendered {
    if (printed.length > limits.outputBytes()) {
      throw new NotRendered(Text.of("render-program.output", name, limits.outputMebibytes()));
    }
  }

  private static NotRendered outOfMemory(String name, RunLimits limits) {
    return new NotRendered(Text.of("render-program.memory", name, limits.memoryMebibytes()));
  }

  private static NotRendered late(String name, RunLimits limits) {
    return new NotRendered(Text.of("render-program.time", name, limits.time().toSeconds()));
  }

  private static String beginningOf(InputStream stream) throws IOException {
    try (stream) {
      String kept = new String(stream.readNBytes(MOST_ERROR_BYTES), UTF_8);
      stream.transferTo(OutputStream.nullOutputStream());
      return kept;
    }
  }

  private static <T> Future<T> inBackground(Callable<T> reading) {
    FutureTask<T> task = new FutureTask<>(reading);
    Thread.ofPlatform().name("tasuki-render").daemon().start(task);
    return task;
  }
}
