package dev.tasuki.cli.pause;

import dev.tasuki.protocol.command.UserCommand;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "resume",
    description = "Resumes what was paused. Resuming everything needs two users.")
public final class ResumeCommand extends SwitchCommand {
  @Option(
      names = "--failover",
      paramLabel = "VERSION",
      description =
          "Confirms this failover of Temporal: pauses, freezes and locks are as they should be.")
  Optional<Long> failover = Optional.empty();

  @Override
  Optional<Long> failover() {
    return failover;
  }

  @Override
  UserCommand command() {
    return UserCommand.RESUME;
  }
}
