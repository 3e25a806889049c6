package dev.tasuki.cli;

import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "completion",
    description = "Prints a shell completion script.",
    footer = {
      "",
      "~/.bashrc:  source <(tasuki completion bash)",
      "~/.zshrc:   source <(tasuki completion zsh)"
    })
final class CompletionCommand extends TerminalCommand {
  /** The shells that it is made for. */
  enum Shell {
    bash,
    zsh
  }

  @Spec CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "SHELL", description = "bash or zsh.")
  Shell shell = Shell.bash;

  /** One script serves both: it switches on zsh's support for those of bash by itself. */
  @Override
  public ExitCode execute() {
    terminal().print(AutoComplete.bash("tasuki", spec.root().commandLine()));
    return ExitCode.DONE;
  }
}
