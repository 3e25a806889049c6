package dev.tasuki.cli;

import picocli.CommandLine.Command;

@Command(
    name = "resume",
    description = "Resumes what was paused. Resuming everything needs two users.")
final class ResumeCommand extends SwitchCommand {
  @Override
  String action() {
    return "resume";
  }

  @Override
  boolean needsReason() {
    return false;
  }
}
