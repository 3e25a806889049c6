package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.cli.TextTable;
import dev.tasuki.protocol.api.DelayedStart;
import dev.tasuki.runs.terminal.TerminalText;
import java.time.Instant;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "delayed",
    description = "Lists the starts that wait for their time, and what became of last week's.",
    subcommands = DelayedCommand.Cancel.class)
public final class DelayedCommand extends ServerCommand {
  @Override
  public ExitCode execute() {
    return printList("cli.delayed", api().list("delayed-starts", DelayedStart.class), this::row);
  }

  private void row(TextTable listing, DelayedStart start) {
    listing.row(
        TerminalText.line(start.run()),
        time(this, start.at()),
        start.state().inWords().in(language()),
        TerminalText.line(start.mode()),
        TerminalText.line(start.requester()));
    if (!start.messageText().isEmpty()) {
      listing.note(TerminalText.line(start.messageText().in(language())));
    }
  }

  static String time(ServerCommand command, Instant at) {
    return DelayedStart.time(at, command.terminal().zone());
  }

  static String told(ServerCommand command, DelayedStart start) {
    return String.join(
        "\n",
        command.text("cli.delayed.taken", start.run(), time(command, start.at()), start.mode()),
        command.text("delayed.about"),
        command.text("cli.delayed.next", start.id()),
        "");
  }

  @Command(name = "cancel", description = "Cancels a start that waits for its time.")
  static final class Cancel extends ServerCommand {
    @Parameters(
        paramLabel = "ID",
        description = "The id that its run would have, or its last part.")
    String id = "";

    @Override
    public ExitCode execute() {
      return order(api(), "delayed-starts/" + Api.encoded(id) + "/cancel", Map.of());
    }
  }
}
