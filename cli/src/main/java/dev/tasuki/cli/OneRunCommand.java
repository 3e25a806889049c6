package dev.tasuki.cli;

import dev.tasuki.api.RunPage;
import picocli.CommandLine.Parameters;

/** A command about the run that its first parameter names. */
abstract class OneRunCommand extends ServerCommand {
  @Parameters(paramLabel = "RUN", description = "Id of the run, or a unique prefix of its hash.")
  String run = "";

  final RunPage page(Api api) {
    return api.get("runs/" + Api.encoded(run), RunPage.class).value();
  }
}
