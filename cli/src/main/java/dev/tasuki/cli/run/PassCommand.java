package dev.tasuki.cli.run;

import dev.tasuki.runs.signed.WayOn;
import picocli.CommandLine.Command;

@Command(name = "pass", description = "Lets a held step run despite a change freeze.")
public final class PassCommand extends HeldStepCommand {
  @Override
  WayOn wayOn() {
    return WayOn.PASS;
  }
}
