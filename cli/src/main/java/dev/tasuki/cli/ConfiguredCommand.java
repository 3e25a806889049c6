package dev.tasuki.cli;

import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command about an installation: it needs a tasuki.yml, and neither worker nor starter. */
public abstract class ConfiguredCommand extends TerminalCommand {

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "Path to tasuki.yml. Default: TASUKI_CONFIG, then ./tasuki.yml.")
  @Nullable
  public Path config;

  /** The file that is meant, absolute; empty where there is none. */
  public final Optional<Path> found() {
    return terminal()
        .configurationFile(Optional.ofNullable(config))
        .map(file -> file.toAbsolutePath().normalize());
  }

  public final Path file() {
    return found().orElseThrow(() -> wrongUsage("cli.config.nowhere"));
  }
}
