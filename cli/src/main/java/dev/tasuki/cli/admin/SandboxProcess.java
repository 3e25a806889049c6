package dev.tasuki.cli.admin;

import dev.tasuki.cli.ChildJvm;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Terminal;
import dev.tasuki.configuration.installation.CommandName;
import dev.tasuki.configuration.installation.JavaOptions;
import dev.tasuki.configuration.installation.Program;
import java.util.List;

/** Runs a command of the sandbox in a JVM of its own, so that the command line holds no fakes. */
final class SandboxProcess {
  private SandboxProcess() {}

  static ExitCode run(List<String> arguments, Terminal terminal) {
    List<String> own =
        List.of(
            "-Xmx256m",
            "-Xss512k",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            CommandName.asOption());
    // Under "up", JAVA_OPTS is only for the worker and the starter.
    List<String> options =
        arguments.getFirst().equals("up") ? own : JavaOptions.of(own, terminal.environment());
    ChildJvm jvm = new ChildJvm(terminal, terminal.language());
    return ExitCode.ofChild(jvm.await(jvm.withOptions(Program.SANDBOX, options, arguments)));
  }
}
