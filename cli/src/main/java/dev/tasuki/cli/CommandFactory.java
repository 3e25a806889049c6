package dev.tasuki.cli;

import dev.tasuki.values.message.Messages;
import java.lang.reflect.Constructor;
import picocli.CommandLine;
import picocli.CommandLine.IFactory;

/** Instantiates commands, and injects the terminal and messages where needed. */
final class CommandFactory implements IFactory {
  private final Terminal terminal;
  private final Messages messages;

  CommandFactory(Terminal terminal, Messages messages) {
    this.terminal = terminal;
    this.messages = messages;
  }

  @Override
  public <K> K create(Class<K> type) throws Exception {
    if (TerminalCommand.class.isAssignableFrom(type)) {
      Constructor<K> constructor = type.getDeclaredConstructor();
      constructor.setAccessible(true);
      K command = constructor.newInstance();
      if (command instanceof TerminalCommand wanted) {
        wanted.attach(terminal, messages);
      }
      return command;
    }
    return CommandLine.defaultFactory().create(type);
  }
}
