package dev.tasuki.cli.install;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The processes of one server. They are noted in a locked file, so that no second server starts
 * beside it, and the next one ends those that a killed server has left.
 */
final class ServerProcesses implements AutoCloseable {
  private static final Duration TO_END = Duration.ofSeconds(30);

  private final FileChannel file;
  private final SequencedMap<String, Process> running = new LinkedHashMap<>();
  private boolean closed;

  private ServerProcesses(FileChannel file) {
    this.file = file;
  }

  /** Empty if another server holds the file. */
  static Optional<ServerProcesses> claim(Path path) throws IOException {
    FileChannel file =
        FileChannel.open(
            path, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    if (file.tryLock() == null) {
      file.close();
      return Optional.empty();
    }
    // Through the channel: closing any other handle of the file would release the lock.
    List<String> noted =
        new String(Channels.newInputStream(file).readAllBytes(), StandardCharsets.UTF_8)
            .lines()
            .toList();
    end(
        ProcessHandle.allProcesses()
            .filter(one -> identity(one).filter(noted::contains).isPresent())
            .toList());
    return Optional.of(new ServerProcesses(file));
  }

  /** Starts nothing once it is closed. */
  synchronized void start(String name, ProcessBuilder builder) throws IOException {
    if (closed) {
      return;
    }
    running.put(name, builder.start());
    String all =
        running.values().stream()
            .flatMap(one -> identity(one.toHandle()).stream())
            .collect(Collectors.joining("\n"));
    file.truncate(0).write(ByteBuffer.wrap(all.getBytes(StandardCharsets.UTF_8)), 0);
  }

  /** The exit code of a process that has ended by itself. */
  synchronized Optional<Integer> exitCode(String name) {
    return Optional.ofNullable(running.get(name))
        .filter(one -> !closed && !one.isAlive())
        .map(Process::exitValue);
  }

  synchronized void stop(List<String> names) {
    end(names.stream().map(running::get).filter(Objects::nonNull).map(Process::toHandle).toList());
  }

  /** The one that began first ends last, since the others need it to finish their work. */
  @Override
  public synchronized void close() {
    closed = true;
    List<String> names = List.copyOf(running.keySet());
    stop(names.stream().skip(1).toList());
    stop(names);
  }

  /** A process id alone may have been given to another program since. */
  private static Optional<String> identity(ProcessHandle process) {
    return process.info().startInstant().map(began -> process.pid() + " " + began);
  }

  private static void end(List<ProcessHandle> processes) {
    processes.forEach(ProcessHandle::destroy);
    for (ProcessHandle process : processes) {
      var _ =
          process.onExit().completeOnTimeout(process, TO_END.toSeconds(), TimeUnit.SECONDS).join();
      process.destroyForcibly();
    }
  }
}
