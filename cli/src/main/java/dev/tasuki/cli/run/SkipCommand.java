package dev.tasuki.cli.run;

import dev.tasuki.runs.signed.WayOn;
import picocli.CommandLine.Command;

@Command(name = "skip", description = "Skips a held step and continues the run.")
public final class SkipCommand extends HeldStepCommand {
  @Override
  WayOn wayOn() {
    return WayOn.SKIP;
  }
}
