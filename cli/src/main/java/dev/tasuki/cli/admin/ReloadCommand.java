package dev.tasuki.cli.admin;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.protocol.library.ReloadAnswer;
import dev.tasuki.runs.terminal.TerminalText;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

@Command(
    name = "reload",
    description = "Makes the server read its runbooks again, and lists what has changed.")
public final class ReloadCommand extends ServerCommand {
  @Override
  public ExitCode execute() {
    return print(
        api().post("runbooks/reload", Map.of(), ReloadAnswer.class),
        answer ->
            answer.lines(language()).stream()
                .map(line -> TerminalText.line(line) + "\n")
                .collect(Collectors.joining()));
  }
}
