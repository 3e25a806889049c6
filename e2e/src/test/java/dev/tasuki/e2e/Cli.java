package dev.tasuki.e2e;

import dev.tasuki.cli.Tasuki;
import dev.tasuki.installation.ClassArchive;
import dev.tasuki.installation.Installation;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.process.Await;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** The {@code tasuki} command as somebody of the sandbox types it. */
record Cli(Sandbox sandbox, String person) {
  /** What it prints; its exit code tells how the run stands. */
  String say(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(
        List.of(
            "--server",
            sandbox.starterUrl(),
            "--credentials",
            sandbox.tokenFile(person).toString()));
    return run(all).text();
  }

  /** What {@code show} prints, once a worker has answered in time. */
  String show(String run) {
    AtomicReference<String> shown = new AtomicReference<>("");
    var _ =
        Await.until(
            Duration.ofMinutes(2),
            () -> !shown.updateAndGet(_ -> say("show", run)).contains("TSK503"));
    return shown.get();
  }

  /** What a command printed, and how it ended. */
  record Said(int code, String text) {}

  /** A command that needs no starter. */
  static Said run(List<String> arguments) {
    List<String> jars = Installation.at(SharedSandbox.home()).classPath("cli");
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dtasuki.home=" + SharedSandbox.home(),
                "-cp",
                String.join(File.pathSeparator, jars),
                "-Xlog:disable"));
    command.addAll(ClassArchive.options(SharedSandbox.home().resolve("e2e/target/cli.jsa"), jars));
    command.add(Tasuki.class.getName());
    command.addAll(arguments);
    try {
      ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
      builder.environment().put("LC_ALL", "C.UTF-8");
      Process process = builder.start();
      String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (!process.waitFor(60, TimeUnit.SECONDS)) {
        process.destroyForcibly();
        throw new IllegalStateException("tasuki does not end: " + arguments);
      }
      return new Said(process.exitValue(), text);
    } catch (IOException e) {
      throw new UncheckedIOException("tasuki cannot be started", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    }
  }
}
