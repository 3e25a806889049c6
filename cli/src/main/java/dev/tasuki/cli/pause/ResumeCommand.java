package dev.tasuki.cli.pause;

import picocli.CommandLine.Command;

@Command(
    name = "resume",
    description = "Resumes what was paused. Resuming everything needs two users.")
public final class ResumeCommand extends SwitchCommand {
  @Override
  String action() {
    return "resume";
  }

  @Override
  boolean needsReason() {
    return false;
  }
}
