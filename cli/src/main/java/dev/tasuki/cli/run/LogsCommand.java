package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.runs.output.OutputLine;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "logs",
    description = "Prints what the scripts of a run have printed, as plain text.")
public final class LogsCommand extends OneRunCommand {
  @Option(
      names = "--search",
      paramLabel = "TEXT",
      description = "Only the lines that have this text, and the logs of hosts that have it.")
  String search = "";

  @Override
  public ExitCode execute() {
    if (output == Output.json) {
      throw wrongUsage("cli.logs.json");
    }
    byte[] text = api().bytes(RunPaths.whole(run) + "/log?search=" + Api.encoded(search));
    if (text.length == 0) {
      terminal().complain(text(search.isEmpty() ? "cli.logs.none" : "cli.logs.not-found"));
      return search.isEmpty() ? ExitCode.DONE : ExitCode.NO;
    }
    new String(text, StandardCharsets.UTF_8)
        .lines()
        .forEach(line -> terminal().print(OutputLine.printable(line) + "\n"));
    return ExitCode.DONE;
  }
}
