package dev.tasuki.cli.install;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.SecretFile;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.configuration.installation.RenderTool;
import dev.tasuki.processes.SearchPath;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The {@code temporal} program that may open a database file. Temporal's development server never
 * migrates its file, so the version of the server is recorded beside it.
 *
 * @param server the major and minor version of the server within the program
 */
public record TemporalProgram(Path path, String server) {
  private static final String PINNED = RenderTool.TEMPORAL.version();
  private static final Pattern SERVER = Pattern.compile("(?i)\\(server v?(\\d+\\.\\d+)");

  /**
   * For the server that wrote a database, another one that is known to open it. The demo of
   * releases up to 0.6.0 installed 1.32, which has the same schema as the pinned 1.31.
   */
  private static final Map<String, String> SUBSTITUTES = Map.of("1.32", "1.31");

  /** The installation's program, the pinned one in the user's cache, and those on the PATH. */
  public static List<Path> candidates(Path home, TerminalCommand command)
      throws IOException, InterruptedException {
    Map<String, String> environment = command.terminal().environment();
    String path = environment.getOrDefault("PATH", "");
    Path shipped = home.resolve("lib/temporal");
    Path cached = RenderTool.TEMPORAL.inCache(environment);
    Path folder = cached.resolveSibling("");
    Path fetch = home.resolve("tools/programs/temporal/fetch");
    boolean fetchFailed = false;
    // conda-forge has it for no other platform.
    if ("Linux amd64".equals(System.getProperty("os.name") + " " + System.getProperty("os.arch"))
        && !Files.isExecutable(shipped)
        && !Files.isExecutable(cached)
        && Files.isExecutable(fetch)
        && Stream.of("micromamba", "mamba", "conda")
            .anyMatch(name -> SearchPath.find(path, name).isPresent())) {
      command.terminal().complain(command.text("cli.server.fetching", PINNED));
      // It says itself why it has failed, and the PATH is tried then.
      fetchFailed =
          new ProcessBuilder(fetch.toString(), folder.toString()).inheritIO().start().waitFor()
              != 0;
    }
    List<Path> found =
        Stream.concat(
                Stream.of(shipped, cached).filter(Files::isExecutable),
                SearchPath.all(path, "temporal").stream())
            .toList();
    if (found.isEmpty()) {
      throw new CliException(ExitCode.CANNOT_REACH, command.text("cli.server.no-temporal", PINNED));
    }
    if (fetchFailed) {
      command.terminal().complain(command.text("cli.server.installed-temporal"));
    }
    return found;
  }

  /**
   * Chooses the first candidate with the recorded version, else the first with its substitute. If
   * none is recorded, any version will do.
   *
   * @throws RunbookException with {@link RunbookError#TOOL_MISSING} if there is none
   */
  public static TemporalProgram choose(List<Path> candidates, Path database) {
    Optional<String> recorded = recorded(database);
    List<TemporalProgram> substitutes = new ArrayList<>();
    List<String> others = new ArrayList<>();
    for (Path candidate : candidates) {
      Optional<String> server = serverOf(candidate);
      if (server.isPresent() && (recorded.isEmpty() || recorded.equals(server))) {
        return new TemporalProgram(candidate, server.get());
      }
      if (server.isPresent() && recorded.map(SUBSTITUTES::get).equals(server)) {
        substitutes.add(new TemporalProgram(candidate, server.get()));
      }
      others.add(candidate + " (" + server.orElse("?") + ")");
    }
    if (!substitutes.isEmpty()) {
      return substitutes.getFirst();
    }
    String found = String.join(", ", others);
    throw new RunbookException(
        RunbookError.TOOL_MISSING,
        recorded.isPresent()
            ? Text.of(
                "process.temporal-differs", database, recorded.get(), found, versionFile(database))
            : Text.of("process.temporal-unknown", found, PINNED));
  }

  /** Empty for a new database, and for one that release 0.4.0 has left. */
  static Optional<String> recorded(Path database) {
    Path file = versionFile(database);
    try {
      return Files.exists(database) && Files.exists(file)
          ? Optional.of(Files.readString(file).strip())
          : Optional.empty();
    } catch (IOException e) {
      throw new RunbookException(
          RunbookError.TOOL_MISSING, Text.of("file.unreadable", file, CauseText.message(e)), e);
    }
  }

  public void recordFor(Path database) throws IOException {
    SecretFile.replace(versionFile(database), server + "\n");
  }

  private static Path versionFile(Path database) {
    return database.resolveSibling(database.getFileName() + ".version");
  }

  /** Empty if the program cannot be run, or does not tell. */
  private static Optional<String> serverOf(Path program) {
    try {
      Process process = command(program, List.of("--version")).redirectErrorStream(true).start();
      if (!process.waitFor(1, TimeUnit.MINUTES)) {
        process.destroyForcibly();
        return Optional.empty();
      }
      Matcher version =
          SERVER.matcher(
              new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
      return version.find() ? Optional.of(version.group(1)) : Optional.empty();
    } catch (IOException notRunnable) {
      return Optional.empty();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while waiting for " + program, e);
    }
  }

  /** The user's settings for other Temporal servers must not reach this one. */
  ProcessBuilder command(List<String> arguments) {
    ProcessBuilder builder = command(path, arguments);
    builder.command().add("--disable-config-file");
    return builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
  }

  private static ProcessBuilder command(Path program, List<String> arguments) {
    ProcessBuilder builder = new ProcessBuilder(program.toString());
    builder.command().addAll(arguments);
    builder.environment().keySet().removeIf(name -> name.startsWith("TEMPORAL_"));
    // It does not start unless it knows a name for its user, which a container may not have.
    builder.environment().putIfAbsent("USER", "tasuki");
    // It collects garbage sooner, and so needs less memory.
    builder.environment().putIfAbsent("GOGC", "40");
    return builder;
  }
}
