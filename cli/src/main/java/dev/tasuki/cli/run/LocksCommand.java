package dev.tasuki.cli.run;

import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.cli.TextTable;
import dev.tasuki.protocol.api.LockSummary;
import dev.tasuki.protocol.api.TakeRequest;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.runs.view.NowText;
import dev.tasuki.runs.view.parts.RunLock;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "locks",
    description = "Lists locks, and the runs that have them or wait for them.",
    subcommands = LocksCommand.Take.class)
public final class LocksCommand extends ServerCommand {
  @Option(
      names = "--page",
      paramLabel = "N",
      description = "Page number, with 100 locks a page. Default: 1.")
  int page = 1;

  @Override
  public ExitCode execute() {
    return printList(
        "cli.locks",
        api().list(page == 1 ? "locks" : "locks?page=" + page, LockSummary.class),
        this::rows);
  }

  private void rows(TextTable listing, LockSummary lock) {
    String key = TerminalText.line(RunLock.shown(lock.key()));
    lock.holder().ifPresent(run -> listing.row(row(key, text("cli.locks.has"), run)));
    lock.settled()
        .ifPresent(until -> listing.row(key, text("cli.locks.settles"), "", time(until), ""));
    lock.with().forEach(run -> listing.row(row("", text("cli.locks.with"), run)));
    int place = 0;
    for (LockSummary.Standing run : lock.queue()) {
      place++;
      listing.row(row("", text("cli.locks.waits", place), run));
    }
  }

  private String[] row(String key, String how, LockSummary.Standing run) {
    return new String[] {
      key,
      how,
      TerminalText.line(run.run()),
      time(run.since()),
      TerminalText.line(NowText.listed(run.nowText(), terminal().language()))
    };
  }

  @Command(
      name = "take",
      description =
          "Takes a lock from a run that is waiting for a responder, and gives it to the next run.")
  static final class Take extends ServerCommand {
    @Parameters(paramLabel = "KEY", description = "The lock, such as prod-a/nodes.")
    String key = "";

    @Option(
        names = "--reason",
        required = true,
        paramLabel = "TEXT",
        description = "The reason, recorded with the run that loses the lock.")
    String reason = "";

    @Override
    public ExitCode execute() {
      return order(api(), "locks/take", new TakeRequest(key, reason, UUID.randomUUID().toString()));
    }
  }
}
