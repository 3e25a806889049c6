package dev.tasuki.cli.run;

import dev.tasuki.cli.ExitCode;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "show", description = "Shows a run's state, its changes and what to do next.")
public final class ShowCommand extends OneRunCommand {

  @Option(names = "--watch", description = "Shows every update until the run ends.")
  boolean watch;

  @Option(
      names = "--details",
      description = "Shows every step, the conditions that decided it, and script output.")
  boolean details;

  @Override
  public ExitCode execute() {
    RunWatch view = new RunWatch(api(), terminal(), output, language(), details);
    if (watch) {
      return view.untilOver(run);
    }
    view.once(run);
    return ExitCode.DONE;
  }
}
