package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.runs.signed.WayOn;
import dev.tasuki.runs.view.parts.HeldStep;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "abort",
    description = {
      "Stops a run, whether or not it is held.",
      "If the run has changed something, give either --undo or --leave."
    })
public final class AbortCommand extends HeldStepCommand {
  @Option(names = "--undo", description = "Rolls back the changes first, where possible.")
  boolean undo;

  @Option(names = "--leave", description = "Keeps the changes and lists the cleanup items.")
  boolean leave;

  @Override
  WayOn wayOn() {
    return WayOn.ABORT;
  }

  @Override
  public ExitCode execute() {
    checkReason(UserCommand.ABORT, reason);
    if (undo && leave) {
      throw wrongUsage("cli.abort.both");
    }
    Api api = api();
    if (step == null && (undo || leave)) {
      // A run that cannot be shown can still be stopped.
      return send(
          api,
          run,
          new CommandRequest("", 0, WayOn.ABORT, undo, reason, UUID.randomUUID().toString()));
    }
    RunPage page = pageWithStep(api);
    if (page.view().changeCount() > 0 && !undo && !leave) {
      throw wrongUsage("cli.abort.which", page.view().changeCount());
    }
    String path = "";
    int revision = 0;
    if (step != null) {
      HeldStep held = held(page);
      path = held.path();
      revision = held.revision();
    }
    return send(
        api,
        page.view().id(),
        new CommandRequest(
            path, revision, WayOn.ABORT, undo, reason, UUID.randomUUID().toString()));
  }
}
