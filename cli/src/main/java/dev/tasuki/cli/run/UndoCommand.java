package dev.tasuki.cli.run;

import dev.tasuki.runs.signed.WayOn;
import picocli.CommandLine.Command;

@Command(name = "undo", description = "Rolls back a held run's changes and ends it as failed.")
public final class UndoCommand extends HeldStepCommand {
  @Override
  WayOn wayOn() {
    return WayOn.UNDO;
  }
}
