package dev.tasuki.cli.oncall;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.cli.Terminal;
import dev.tasuki.protocol.oncall.OnCallView;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.LocalTimes;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

@Command(
    name = "on-call",
    description = "Shows who is on call.",
    subcommands = {TakeShiftCommand.class, GiveBackShiftCommand.class})
public final class OnCallCommand extends ServerCommand {
  @Override
  public ExitCode execute() {
    return print(api().list("on-call", OnCallView.class), all -> told(all, terminal()));
  }

  static String told(List<OnCallView> schedules, Terminal terminal) {
    if (schedules.isEmpty()) {
      return line(Text.of("on-call.none"), terminal) + "\n";
    }
    return schedules.stream()
        .map(one ->
            one.lines().stream()
                .map(text -> line(text, terminal))
                .collect(Collectors.joining("\n  ", "", "\n")))
        .collect(Collectors.joining());
  }

  private static String line(Text text, Terminal terminal) {
    return TerminalText.line(LocalTimes.in(text, terminal.language(), terminal.zone()));
  }
}
