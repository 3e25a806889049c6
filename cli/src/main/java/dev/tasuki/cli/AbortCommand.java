package dev.tasuki.cli;

import dev.tasuki.api.CommandRequest;
import dev.tasuki.api.RunPage;
import dev.tasuki.record.WayOn;
import dev.tasuki.run.RunView.Held;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "abort", description = "Stops a run, whether or not it is held.")
final class AbortCommand extends HeldStepCommand {
  @Option(names = "--undo", description = "Rolls back the changes first, where possible.")
  boolean undo;

  @Option(names = "--leave", description = "Keeps the changes and lists the cleanup items.")
  boolean leave;

  @Override
  WayOn wayOn() {
    return WayOn.ABORT;
  }

  @Override
  ExitCode execute() {
    if (reason.isBlank()) {
      throw wrongUsage("reason.missing", "abort");
    }
    if (undo && leave) {
      throw wrongUsage("abort.both");
    }
    Api api = api();
    RunPage page = page(api);
    if (!page.view().changes().isEmpty() && !undo && !leave) {
      throw wrongUsage("abort.which", page.view().changes().size());
    }
    String path = "";
    int revision = 0;
    if (step != null) {
      Held held = held(page);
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
