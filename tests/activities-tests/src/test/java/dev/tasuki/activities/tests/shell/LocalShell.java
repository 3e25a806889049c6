package dev.tasuki.activities.tests.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.activities.script.shell.RemoteShell;
import dev.tasuki.activities.script.shell.ShellResult;
import dev.tasuki.processes.Await;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A real shell of this machine, in place of one on a host. */
public record LocalShell(Path directory, List<String> command) implements RemoteShell {
  /** Runs a command for the test itself. */
  public static ShellResult sh(Path directory, String program) {
    return new LocalShell(directory, List.of("sh")).run(program.getBytes(UTF_8));
  }

  @Override
  public ShellResult run(byte[] program, Duration timeout, Runnable beforeSending) {
    beforeSending.run();
    return run(program);
  }

  ShellResult run(byte[] program) {
    try {
      Path input = Files.write(Files.createTempFile(directory, "input", ""), program);
      Process process =
          new ProcessBuilder(command)
              .directory(directory.toFile())
              .redirectInput(input.toFile())
              .start();
      Files.delete(input);
      CompletableFuture<String> stderr =
          CompletableFuture.supplyAsync(
              () -> read(process.getErrorStream()), Thread.ofPlatform()::start);
      String stdout = read(process.getInputStream());
      return new ShellResult(process.onExit().join().exitValue(), stdout, Await.result(stderr));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String read(InputStream stream) {
    try (stream) {
      return new String(stream.readNBytes(MOST_BYTES), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
