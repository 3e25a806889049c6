package dev.tasuki.cli;

import dev.tasuki.record.WayOn;
import picocli.CommandLine.Command;

@Command(name = "undo", description = "Rolls back a held run's changes and ends it as failed.")
final class UndoCommand extends HeldStepCommand {
  @Override
  WayOn wayOn() {
    return WayOn.UNDO;
  }
}
