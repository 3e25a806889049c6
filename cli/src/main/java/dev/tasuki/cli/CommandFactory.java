package dev.tasuki.cli;

import java.lang.reflect.Constructor;
import picocli.CommandLine;
import picocli.CommandLine.IFactory;

/** Instantiates commands, and injects the terminal and messages where needed. */
final class CommandFactory implements IFactory {
  private final Terminal terminal;

  CommandFactory(Terminal terminal) {
    this.terminal = terminal;
  }

  @Override
  public <K> K create(Class<K> type) throws Exception {
    if (TerminalCommand.class.isAssignableFrom(type)) {
      Constructor<K> constructor = type.getDeclaredConstructor();
      constructor.setAccessible(true);
      K command = constructor.newInstance();
      if (command instanceof TerminalCommand wanted) {
        wanted.attach(terminal);
      }
      return command;
    }
    return CommandLine.defaultFactory().create(type);
  }
}
