package dev.tasuki.cli.pause;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.cli.TextTable;
import dev.tasuki.protocol.api.CloseRequest;
import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.terminal.TerminalText;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "breakers",
    description = "Lists open breakers, which stop alerts from starting runs.",
    subcommands = BreakersCommand.Close.class)
public final class BreakersCommand extends ServerCommand {
  @Override
  public ExitCode execute() {
    return printList("cli.breakers", api().list("breakers", Breaker.class), this::rows);
  }

  private void rows(TextTable listing, Breaker breaker) {
    listing.row(
        TerminalText.line(breaker.runbook()),
        TerminalText.line(Target.shown(breaker.target())),
        text("cli.breakers." + breaker.cause(), breaker.count()),
        time(breaker.opened()),
        breaker.until().map(this::time).orElseGet(() -> text("cli.breakers.person")),
        Integer.toString(breaker.heldBack()),
        "./" + TerminalText.line(breaker.close()));
  }

  @Command(name = "close", description = "Lets alerts start a runbook again, and resets the count.")
  static final class Close extends ServerCommand {
    @Parameters(paramLabel = "RUNBOOK", description = "Id of the runbook.")
    String runbook = "";

    @Option(
        names = "--target",
        required = true,
        paramLabel = "NAME",
        description = "Cluster or account; none for a runbook without a target.")
    String target = "";

    @Option(
        names = "--reason",
        required = true,
        paramLabel = "TEXT",
        description = "The reason, recorded with the breaker.")
    String reason = "";

    @Override
    public ExitCode execute() {
      return order(
          api(),
          "breakers/close",
          new CloseRequest(runbook, target, reason, UUID.randomUUID().toString()));
    }
  }
}
