package dev.tasuki.cli.pause;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.cli.TextTable;
import dev.tasuki.protocol.api.FreezeView;
import dev.tasuki.protocol.api.SwitchesAnswer;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.runs.terminal.TerminalText;
import picocli.CommandLine.Command;

@Command(
    name = "freezes",
    description = "Lists pauses and change freezes.",
    subcommands = {FreezeDeclareCommand.class, FreezeLiftCommand.class})
public final class FreezesCommand extends ServerCommand {
  @Override
  public ExitCode execute() {
    return print(api().get("switches", SwitchesAnswer.class), this::told);
  }

  private String told(SwitchesAnswer answer) {
    StringBuilder text = new StringBuilder();
    if (answer.lost()) {
      text.append(text("cli.freezes.lost")).append('\n');
    }
    if (answer.paused().isEmpty()) {
      text.append(text("cli.freezes.none")).append('\n');
    } else {
      text.append(paused(answer));
    }
    return text.append(answer.freezes().isEmpty() ? "" : "\n" + frozen(answer)).toString();
  }

  private String paused(SwitchesAnswer answer) {
    TextTable listing = table("cli.freezes.head");
    for (Pause pause : answer.paused()) {
      listing.row(
          what(pause),
          TerminalText.line(pause.by()),
          time(pause.since()),
          TerminalText.line(pause.reasonText().in(terminal().language())),
          next(pause));
    }
    return listing.text();
  }

  private String frozen(SwitchesAnswer answer) {
    TextTable listing = table("cli.freezes.calendar");
    for (FreezeView freeze : answer.freezes()) {
      listing.row(
          freeze.name(),
          text(freeze.on() ? "cli.freezes.on" : "cli.freezes.off"),
          freeze.places().isEmpty()
              ? text("cli.freezes.everywhere")
              : TerminalText.line(String.join(", ", freeze.places())),
          TerminalText.line(freeze.when()),
          TerminalText.line(freeze.by().orElse("tasuki.yml")),
          freeze.approvers().isEmpty()
              ? "-"
              : TerminalText.line(String.join(", ", freeze.approvers())),
          TerminalText.line(freeze.reason()));
    }
    return listing.text();
  }

  private String what(Pause pause) {
    return pause.scope() == SwitchScope.EVERYTHING
        ? text("cli.freezes.everything")
        : TerminalText.line(pause.name());
  }

  private String next(Pause pause) {
    String command = "./" + TerminalText.line(pause.resume());
    return pause.resumedBy().isEmpty()
        ? command
        : text(
            "cli.freezes.half", command, TerminalText.line(String.join(", ", pause.resumedBy())));
  }
}
