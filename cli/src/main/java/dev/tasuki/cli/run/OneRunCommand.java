package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.runs.view.loop.ItemSelection;
import picocli.CommandLine.Parameters;

/** A command about the run that its first parameter names. */
abstract class OneRunCommand extends ServerCommand {
  @Parameters(
      paramLabel = "RUN",
      description = "Id of the run, or the first characters of its last part.")
  String run = "";

  final RunPage page(Api api) {
    return page(api, ItemSelection.SAMPLES);
  }

  final RunPage page(Api api, ItemSelection items) {
    return api.get(RunPaths.folded(run, items), RunPage.class).value();
  }
}
