package dev.tasuki.cli.pause;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.protocol.api.FreezeRequest;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Declares a freeze, or lifts one. */
abstract class FreezeOrder extends ServerCommand {
  @Parameters(paramLabel = "NAME", description = "Name of the freeze, such as db-migration.")
  String name = "";

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "The reason, recorded with the freeze.")
  String reason = "";

  abstract FreezeRequest order();

  @Override
  public ExitCode execute() {
    return order(api(), "freezes", order());
  }
}
