package dev.tasuki.protocol.command;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Where commands are given. A test of each compares its real tables with {@link #commands}. */
public enum FrontEnd {
  TERMINAL,
  SLACK,
  CONSOLE,
  MCP;

  /** The commands that it has to offer. */
  public List<UserCommand> commands() {
    return Stream.of(UserCommand.values()).filter(command -> gap(command).isEmpty()).toList();
  }

  /** Why it does not offer a command; absent if it does. */
  public Optional<CommandGap> gap(UserCommand command) {
    return Stream.of(CommandGap.values())
        .filter(gap -> gap.frontEnds().contains(this) && gap.commands().contains(command))
        .findFirst();
  }
}
