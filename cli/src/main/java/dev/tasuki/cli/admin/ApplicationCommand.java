package dev.tasuki.cli.admin;

import dev.tasuki.cli.ChildJvm;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.configuration.installation.Program;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Runs a server application in the foreground, in a child JVM. */
public abstract class ApplicationCommand extends TerminalCommand {
  private static final int INTERRUPTED = 130;
  private static final int TERMINATED = 143;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "Path to tasuki.yml. Default: TASUKI_CONFIG.")
  @Nullable Path config;

  abstract Program program();

  @Override
  public ExitCode execute() {
    String file =
        config != null
            ? config.toString()
            : terminal()
                .variable("TASUKI_CONFIG")
                .orElseThrow(() -> wrongUsage("cli.config.missing", program().module()));
    ChildJvm room = new ChildJvm(terminal(), language());
    return exit(room.await(room.serve(program(), List.of("--config", file), new TreeMap<>())));
  }

  /** Maps the child's exit code. Stopping it with SIGINT or SIGTERM counts as success. */
  public static ExitCode exit(int code) {
    return code == INTERRUPTED || code == TERMINATED ? ExitCode.DONE : ExitCode.ofChild(code);
  }
}
