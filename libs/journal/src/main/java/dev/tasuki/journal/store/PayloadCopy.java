package dev.tasuki.journal.store;

import dev.tasuki.runs.file.FileStore;
import dev.tasuki.runs.payload.PayloadStore;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/**
 * Copies a folder's payloads, the revisions of pauses and freezes, and whose its files are, to a
 * bucket. It changes nothing in the folder, and can be repeated, also while workers and starters
 * run.
 */
public final class PayloadCopy {
  /** Each holds a payload of up to 16 MiB in the heap of the command line. */
  private static final int AT_ONCE = 3;

  private static final List<String> BY_NAME = List.of("switches", FileStore.FOLDER);
  private static final String NAMES = "[0-9a-f]{64}|[0-9]{1,9}";

  /**
   * What became of the files.
   *
   * @param damaged were not copied: their content is not what their name says
   */
  public record Result(int copied, int alreadyThere, List<Path> damaged) {
    public Result {
      damaged = List.copyOf(damaged);
    }

    Result plus(Result other) {
      return new Result(
          copied + other.copied,
          alreadyThere + other.alreadyThere,
          Stream.concat(damaged.stream(), other.damaged.stream()).toList());
    }
  }

  private final Path folder;
  private final PayloadBucket bucket;

  PayloadCopy(Path folder, PayloadBucket bucket) {
    this.folder = folder;
    this.bucket = bucket;
  }

  Result run() throws IOException {
    if (!Files.isDirectory(folder)) {
      throw new NoSuchFileException(folder.toString());
    }
    List<String> parts = new ArrayList<>(names(folder, "[0-9a-f]{2}"));
    for (String named : BY_NAME) {
      if (!Files.notExists(folder.resolve(named))) {
        names(folder.resolve(named), "\\w+").forEach(one -> parts.add(named + "/" + one));
      }
    }
    ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
    try {
      List<Future<Result>> copies =
          parts.stream()
              .<Callable<Result>>map(part -> () -> copy(part))
              .map(threads::submit)
              .toList();
      Result all = new Result(0, 0, List.of());
      for (Future<Result> copy : copies) {
        all = all.plus(copy.get());
      }
      return all;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    } finally {
      threads.shutdownNow();
    }
  }

  private Result copy(String part) throws IOException {
    Set<String> there = Set.copyOf(bucket.list(part));
    List<String> names = names(folder.resolve(part), NAMES);
    List<Path> damaged = new ArrayList<>();
    int copied = 0;
    for (String name : names.stream().filter(one -> !there.contains(one)).toList()) {
      Path file = folder.resolve(part).resolve(name);
      byte[] content = Files.readAllBytes(file);
      if (BY_NAME.stream().anyMatch(part::startsWith)
          || PayloadStore.digestOf(content).endsWith(":" + name)) {
        bucket.writePatiently(part + "/" + name, content);
        copied++;
      } else {
        damaged.add(file);
      }
    }
    return new Result(copied, names.size() - copied - damaged.size(), damaged);
  }

  private static List<String> names(Path in, String pattern) throws IOException {
    try (Stream<Path> files = Files.list(in)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.matches(pattern))
          .sorted()
          .toList();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }
}
