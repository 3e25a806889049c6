package dev.tasuki.cli.run;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.cli.TextTable;
import dev.tasuki.protocol.api.TemporaryMeasure;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.NowText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "temporary",
    description = "Lists what is still paused, pinned or bypassed, and the runs that end it.")
public final class TemporaryCommand extends ServerCommand {
  @Option(
      names = "--page",
      paramLabel = "N",
      description = "Page number, with 100 measures a page. Default: 1.")
  int page = 1;

  @Override
  public ExitCode execute() {
    return printList(
        "cli.temporary",
        api().list(page == 1 ? "temporary" : "temporary?page=" + page, TemporaryMeasure.class),
        this::row);
  }

  private void row(TextTable listing, TemporaryMeasure measure) {
    listing.row(
        TerminalText.line(measure.what()),
        TerminalText.line(Target.shown(measure.target())),
        time(measure.since()),
        TerminalText.line(measure.owner()),
        TerminalText.line(measure.run()),
        TerminalText.line(NowText.listed(measure.nowText(), terminal().language())));
  }
}
