package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.model.IncidentCommandNames;
import dev.tasuki.protocol.command.FrontEnd;
import dev.tasuki.protocol.command.UserCommand;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Model.CommandSpec;

final class TerminalCommandsTest {
  /** These connect to a starter, operate it, or show another view of an incident or a run. */
  private static final Set<String> NO_COMMAND_OF_THEIR_OWN =
      Set.of("login", "open", "mcp", "reload", "incident log", "incident summary", "logs");

  private final SortedMap<String, CommandSpec> typed = new TreeMap<>();

  TerminalCommandsTest() {
    for (Class<?> command : HelpSection.allCommands()) {
      collect(CommandSpec.forAnnotatedObject(command));
    }
    // It has no word of its own.
    CommandSpec approve = Objects.requireNonNull(typed.get(UserCommand.APPROVE.words()));
    if (approve.optionsMap().containsKey("--break-glass")) {
      typed.put(UserCommand.BREAK_GLASS.words(), approve);
    }
  }

  private void collect(CommandSpec command) {
    typed.put(command.qualifiedName(), command);
    command.subcommands().values().forEach(below -> collect(below.getCommandSpec()));
  }

  private static Optional<UserCommand> declared(String words) {
    return IncidentCommandNames.ofUsers().stream()
        .filter(name -> words.equals("incident " + IncidentCommandNames.typed(name)))
        .findFirst()
        .map(UserCommand::ofIncident)
        .or(() -> UserCommand.named(words));
  }

  @Test
  void everyCommandCanBeTypedUnlessAReasonIsStated() {
    assertThat(typed.keySet().stream().flatMap(words -> declared(words).stream()))
        .as("a command is offered, or else a CommandGap says why not")
        .hasSameElementsAs(FrontEnd.TERMINAL.commands());
  }

  @Test
  void whateverIsSentToAStarterIsDeclaredForAllFrontEnds() {
    assertThat(
            typed.entrySet().stream()
                .filter(it -> it.getValue().userObject() instanceof ServerCommand)
                .map(Map.Entry::getKey)
                .filter(words -> declared(words).isEmpty()))
        .as("add it to UserCommand")
        .hasSameElementsAs(NO_COMMAND_OF_THEIR_OWN);
  }

  @Test
  void anOptionForTheReasonIsRequiredOnlyWhereTheCommandNeedsOne() {
    assertThat(typed.keySet())
        .filteredOn(words -> requiresReason(Objects.requireNonNull(typed.get(words))))
        .isNotEmpty()
        .allMatch(words -> declared(words).orElseThrow().needsReason());
  }

  private static boolean requiresReason(CommandSpec command) {
    return command.options().stream()
        .anyMatch(option -> option.required() && option.longestName().equals("--reason"));
  }
}
