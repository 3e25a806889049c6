package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.protocol.command.UserCommand;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;

final class TerminalCommandsTest {
  private final SortedMap<String, CommandSpec> typed = new TreeMap<>();

  TerminalCommandsTest() {
    for (Class<?> command : HelpSection.allCommands()) {
      collect(CommandSpec.forAnnotatedObject(command));
    }
  }

  private void collect(CommandSpec command) {
    typed.put(command.qualifiedName(), command);
    command.subcommands().values().forEach(below -> collect(below.getCommandSpec()));
  }

  @Test
  void anOptionForTheReasonIsRequiredOnlyWhereTheCommandNeedsOne() {
    assertThat(typed.keySet())
        .filteredOn(words -> requiresReason(Objects.requireNonNull(typed.get(words))))
        .isNotEmpty()
        .allMatch(words -> UserCommand.named(words).orElseThrow().needsReason());
  }

  private static boolean requiresReason(CommandSpec command) {
    return command.options().stream()
        .anyMatch(option -> option.required() && option.longestName().equals("--reason"));
  }
}
