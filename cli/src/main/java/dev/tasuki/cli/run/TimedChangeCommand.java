package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.TimedChange;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import picocli.CommandLine.Option;

/** A command about the timed change of a run. */
abstract class TimedChangeCommand extends OneRunCommand {
  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "The reason, recorded with the run.")
  String reason = "";

  abstract WayOn wayOn();

  SortedMap<String, Object> fields() {
    return new TreeMap<>();
  }

  @Override
  public ExitCode execute() {
    checkReason(UserCommand.of(wayOn()), reason);
    Api api = api();
    RunView view = page(api).view();
    TimedChange timed =
        view.open().timed().orElseThrow(() -> new CliException(ExitCode.NO, text("timed.none")));
    return order(
        api,
        "runs/" + Api.encoded(view.id()) + "/commands",
        new CommandRequest(
            timed.path(),
            timed.revision(),
            wayOn(),
            false,
            reason,
            UUID.randomUUID().toString(),
            fields(),
            ""));
  }
}
