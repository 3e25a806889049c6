package dev.tasuki.cli.run;

import dev.tasuki.runs.signed.WayOn;
import picocli.CommandLine.Command;

@Command(name = "end-now", description = "Undoes a timed change before its time is up.")
public final class EndNowCommand extends TimedChangeCommand {
  @Override
  WayOn wayOn() {
    return WayOn.END_NOW;
  }
}
