package dev.tasuki.cli;

import dev.tasuki.record.WayOn;
import picocli.CommandLine.Command;

@Command(name = "skip", description = "Skips a held step and continues the run.")
final class SkipCommand extends HeldStepCommand {
  @Override
  WayOn wayOn() {
    return WayOn.SKIP;
  }
}
