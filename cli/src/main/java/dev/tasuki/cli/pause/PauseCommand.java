package dev.tasuki.cli.pause;

import picocli.CommandLine.Command;

@Command(name = "pause", description = "Pauses a run, all changes on a target, or all changes.")
public final class PauseCommand extends SwitchCommand {
  @Override
  String action() {
    return "pause";
  }

  @Override
  boolean needsReason() {
    return true;
  }
}
