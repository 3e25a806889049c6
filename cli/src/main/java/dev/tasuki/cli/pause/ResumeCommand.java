package dev.tasuki.cli.pause;

import dev.tasuki.protocol.command.UserCommand;
import picocli.CommandLine.Command;

@Command(
    name = "resume",
    description = "Resumes what was paused. Resuming everything needs two users.")
public final class ResumeCommand extends SwitchCommand {
  @Override
  UserCommand command() {
    return UserCommand.RESUME;
  }
}
