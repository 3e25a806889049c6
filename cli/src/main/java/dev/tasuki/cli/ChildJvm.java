package dev.tasuki.cli;

import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.configuration.installation.JavaOptions;
import dev.tasuki.configuration.installation.Program;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A heavy program, started as a JVM of its own with its own class path, so that the command line
 * never loads its classes. It has this terminal, and ends when this process does.
 */
public final class ChildJvm {
  private final Terminal terminal;
  private final Locale language;

  public ChildJvm(Terminal terminal, Locale language) {
    this.terminal = terminal;
    this.language = language;
  }

  /** Starts a service, whose memory is the operator's to set, with more variables than ours. */
  public Process serve(Program program, List<String> arguments, SortedMap<String, String> more) {
    return start(program, service(program, arguments, more));
  }

  /** Prepares the same service, for a supervisor to start. */
  public ProcessBuilder service(
      Program program, List<String> arguments, SortedMap<String, String> more) {
    List<String> options = List.of("-XX:+ExitOnOutOfMemoryError");
    return builder(program, JavaOptions.of(options, terminal.environment()), arguments, more);
  }

  /**
   * Starts a program that ends by itself.
   *
   * @param heap of the JVM, such as {@code 160m}
   */
  public Process work(Program program, String heap, List<String> arguments) {
    List<String> options =
        new ArrayList<>(
            List.of("-Xmx" + heap, "-Xss512k", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    // With the default sizes, loading and compiling its classes causes full collections.
    options.addAll(List.of("-XX:MetaspaceSize=128m", "-XX:ReservedCodeCacheSize=128m"));
    options.addAll(installation().archiving(program, terminal.environment()));
    options.addAll(List.of("-Xlog:disable", "-Xlog:all=off"));
    return withOptions(program, JavaOptions.of(options, terminal.environment()), arguments);
  }

  /** Starts a program with exactly these options of the JVM. */
  public Process withOptions(Program program, List<String> options, List<String> arguments) {
    return start(program, builder(program, options, arguments, new TreeMap<>()));
  }

  private ProcessBuilder builder(
      Program program,
      List<String> options,
      List<String> arguments,
      SortedMap<String, String> more) {
    List<String> command = new ArrayList<>(installation().command(program, options));
    command.addAll(arguments);
    terminal.out().flush();
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    builder.environment().putAll(more);
    return builder;
  }

  private Process start(Program program, ProcessBuilder builder) {
    try {
      Process process = builder.start();
      Runtime.getRuntime()
          .addShutdownHook(
              Thread.ofPlatform()
                  .name("tasuki-end-" + program.module())
                  .unstarted(() -> end(process)));
      return process;
    } catch (IOException e) {
      throw new CliException(
          ExitCode.CANNOT_REACH, Text.of("cli.room.unstarted", program.module()).in(language), e);
    }
  }

  /** Waits for its end and gives its exit code. */
  public int await(Process process) {
    try {
      return process.waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CliException(ExitCode.NO, Text.of("cli.interrupted").in(language), e);
    }
  }

  /** Stops the child process, and waits for its shutdown without a time limit. */
  private static void end(Process process) {
    process.destroy();
    try {
      process.waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  public Installation installation() {
    String property = System.getProperty("tasuki.home", "");
    String home = property.isEmpty() ? terminal.variable("TASUKI_HOME").orElse("") : property;
    if (home.isEmpty()) {
      throw new CliException(ExitCode.CANNOT_REACH, Text.of("cli.room.home").in(language));
    }
    return Installation.at(Path.of(home));
  }
}
