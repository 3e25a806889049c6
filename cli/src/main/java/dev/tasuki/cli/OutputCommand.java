package dev.tasuki.cli;

import picocli.CommandLine.Option;

/** A command that answers in text or in JSON. */
public abstract class OutputCommand extends TerminalCommand {
  @Option(
      names = {"-o", "--output"},
      paramLabel = "text|json",
      description = "Output format. Default: text.")
  public Output output = Output.text;
}
