package dev.tasuki.cli;

import dev.tasuki.record.WayOn;
import picocli.CommandLine.Command;

@Command(name = "pass", description = "Lets a held step run despite a change freeze.")
final class PassCommand extends HeldStepCommand {
  @Override
  WayOn wayOn() {
    return WayOn.PASS;
  }
}
