package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.protocol.api.StartAnswer;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "rerun-failed",
    description = {
      "Starts a new run on the unfinished items of an ended run: failed, skipped, undone or not run.",
      "It asks for its own approval, and says which changes have already run on them."
    })
public final class RerunFailedCommand extends OneRunCommand {
  @Option(names = "--watch", description = "Shows the run until it ends.")
  boolean watch;

  @Override
  public ExitCode execute() {
    Api api = api();
    Api.Reply<StartAnswer> reply =
        api.post(RunPaths.whole(run) + "/rerun-failed", Map.of(), StartAnswer.class);
    StartAnswer started = reply.value();
    print(
        reply,
        _ ->
            terminal()
                .fitted(
                    started.joined()
                        ? text("cli.rerun.joined", started.id()) + "\n"
                        : StartCommand.told(
                            started, page(api).view().start().mode().word(), this)));
    return watch
        ? new RunWatch(api, terminal(), output, language(), false).afterStart(started.id())
        : ExitCode.DONE;
  }
}
