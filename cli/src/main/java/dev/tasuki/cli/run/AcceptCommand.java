package dev.tasuki.cli.run;

import dev.tasuki.runs.signed.WayOn;
import picocli.CommandLine.Command;

@Command(name = "accept", description = "Lets a held cleanup go to a place that has changed.")
public final class AcceptCommand extends HeldStepCommand {
  @Override
  WayOn wayOn() {
    return WayOn.ACCEPT;
  }
}
