package dev.tasuki.cli.admin;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Terminal;
import dev.tasuki.configuration.installation.Installation;
import dev.tasuki.sandbox.demo.DemoApplication;
import java.nio.file.Path;
import java.util.List;

/** The way into the sandbox: only commands that need it load its classes. */
public final class Demonstration {
  private Demonstration() {}

  static ExitCode run(List<String> arguments, Terminal terminal) {
    Installation.at(Path.of(System.getProperty("tasuki.home", "."))).requireWhole();
    terminal.out().flush();
    return switch (DemoApplication.run(arguments, terminal.environment(), System.out)) {
      case 0 -> ExitCode.DONE;
      case 2 -> ExitCode.WRONG_USAGE;
      case 3 -> ExitCode.CANNOT_REACH;
      default -> ExitCode.NO;
    };
  }
}
