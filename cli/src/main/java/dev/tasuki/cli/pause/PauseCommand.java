package dev.tasuki.cli.pause;

import dev.tasuki.protocol.command.UserCommand;
import picocli.CommandLine.Command;

@Command(name = "pause", description = "Pauses a run, all changes on a target, or all changes.")
public final class PauseCommand extends SwitchCommand {
  @Override
  UserCommand command() {
    return UserCommand.PAUSE;
  }
}
