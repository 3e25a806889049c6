package dev.tasuki.cli.standing;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.cli.TextTable;
import dev.tasuki.protocol.api.RevocationRequest;
import dev.tasuki.protocol.api.StandingView;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.terminal.TerminalText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "standing",
    description = "Lists standing approvals, which let schedules and alerts pass gates.",
    subcommands = {
      StandingCommand.Show.class,
      StandingRequestCommand.class,
      StandingGrantCommand.class,
      StandingCommand.Revoke.class
    })
public final class StandingCommand extends ServerCommand {
  static final String PATH = "standing-approvals";

  static String path(String id) {
    return PATH + "/" + Api.encoded(id);
  }

  @Override
  public ExitCode execute() {
    return printList("cli.standing", api().list(PATH, StandingView.class), this::row);
  }

  private void row(TextTable listing, StandingView view) {
    listing.row(
        TerminalText.line(view.id()),
        TerminalText.line(view.runbook()),
        TerminalText.line(Target.shown(view.target())),
        view.stateInWords().in(language()),
        time(view.until()),
        Integer.toString(view.timesUsed()));
  }

  @Command(name = "show", description = "Shows the terms, scripts and uses of a standing approval.")
  static final class Show extends ServerCommand {
    @Parameters(paramLabel = "ID", description = "Id of the standing approval.")
    String id = "";

    @Override
    public ExitCode execute() {
      return print(api().get(path(id), StandingView.class), new StandingText(this)::whole);
    }
  }

  @Command(
      name = "revoke",
      description = "Revokes a standing approval, or declines or withdraws its request.")
  static final class Revoke extends ServerCommand {
    @Parameters(paramLabel = "ID", description = "Id of the standing approval.")
    String id = "";

    @Option(
        names = "--reason",
        required = true,
        paramLabel = "TEXT",
        description = "The reason, recorded in the journal.")
    String reason = "";

    @Override
    public ExitCode execute() {
      checkReason(UserCommand.REVOKE_STANDING, reason);
      return print(
          api().post(path(id) + "/revocation", new RevocationRequest(reason), StandingView.class),
          new StandingText(this)::state);
    }
  }
}
