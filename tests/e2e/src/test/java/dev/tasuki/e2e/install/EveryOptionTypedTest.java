package dev.tasuki.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.cli.HelpSection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** A new command or option needs a line in a {@link Transcript}, which runs it from an archive. */
final class EveryOptionTypedTest {
  private final List<String> typed = new ArrayList<>();
  private final Map<Object, String> documented = new HashMap<>();
  private final Set<Object> covered = new HashSet<>();

  @Test
  void everyCommandAndEveryOptionOfTheHelpIsInATranscript() throws IOException {
    try (Stream<Path> files = Files.list(Transcript.FOLDER)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        for (Transcript.Line line : Transcript.read(file).lines()) {
          Stream.of(line.command().split("tasuki ", -1))
              .skip(1)
              .forEach(call -> typed.add(call + " "));
        }
      }
    }
    HelpSection.allCommands().forEach(command -> visit(new CommandLine(command)));

    assertThat(documented).containsValue("diagnose --prometheus");
    documented.keySet().removeAll(covered);
    assertThat(documented.values()).as("add them to a file in %s", Transcript.FOLDER).isEmpty();
  }

  /** An option that several commands inherit is one field, and is typed with one of them. */
  private void visit(CommandLine command) {
    String name = command.getCommandSpec().qualifiedName();
    List<String> calls = typed.stream().filter(call -> call.startsWith(name + " ")).toList();
    note(name, name, !calls.isEmpty());
    for (OptionSpec option : command.getCommandSpec().options()) {
      if (!option.hidden() && !option.usageHelp()) {
        String word = " " + option.longestName();
        note(
            option.userObject(),
            name + word,
            calls.stream().anyMatch(call -> call.contains(word + " ")));
      }
    }
    command.getSubcommands().values().forEach(this::visit);
  }

  private void note(Object what, String name, boolean isTyped) {
    documented.put(what, name);
    if (isTyped) {
      covered.add(what);
    }
  }
}
