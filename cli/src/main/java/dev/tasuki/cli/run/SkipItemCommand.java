package dev.tasuki.cli.run;

import dev.tasuki.runs.signed.WayOn;
import picocli.CommandLine.Command;

@Command(
    name = "skip-item",
    description = {
      "Skips the rest of a loop item that has failed, and continues the run.",
      "It says which of the item's changes have already run."
    })
public final class SkipItemCommand extends HeldStepCommand {
  @Override
  WayOn wayOn() {
    return WayOn.SKIP_ITEM;
  }
}
