package dev.tasuki.cli;

import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that does nothing but name its subcommands. */
public abstract class CommandGroup extends TerminalCommand {
  @Spec CommandSpec spec = CommandSpec.create();

  @Override
  public final ExitCode execute() {
    spec.commandLine().usage(terminal().out());
    return ExitCode.WRONG_USAGE;
  }
}
