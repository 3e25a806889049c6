package dev.tasuki.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.cli.CommandRun;
import dev.tasuki.cli.HelpSection;
import dev.tasuki.cli.Tasuki;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Command;

final class HelpTest {
  private static final Path SOURCES = Path.of("src/main/java");

  @Test
  void commandsAreGroupedByReaderInBothLanguages() {
    List<String> commands = List.of("\n  approve ", "\n  check ", "\n  doctor ", "\n  audit ");
    Map.of(
            "en_US.UTF-8", List.of("\nOn call", "\nAuthor", "\nOperator", "\nAuditor"),
            "ja_JP.UTF-8", List.of("\nオンコール担当者向け", "\n作成者向け", "\n運用管理者向け", "\n監査担当者向け"))
        .forEach((language, readers) -> {
          List<String> order = new ArrayList<>();
          for (int i = 0; i < readers.size(); i++) {
            order.addAll(List.of(readers.get(i), commands.get(i)));
          }
          assertThat(CommandRun.of(Map.of("LANG", language), "--help").out)
              .containsSubsequence(order);
        });
  }

  @Test
  void everyCommandIsInOneGroupOrBelowACommandThatIs() throws IOException, ClassNotFoundException {
    List<Class<?>> written = new ArrayList<>();
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file).contains("@Command(")) {
          String name = SOURCES.relativize(file).toString().replace(".java", "").replace('/', '.');
          written.addAll(List.of(Class.forName(name).getNestMembers()));
        }
      }
    }
    written.removeIf(type -> type == Tasuki.class || !type.isAnnotationPresent(Command.class));
    List<Class<?>> grouped =
        HelpSection.allCommands().stream().flatMap(HelpTest::withSubcommands).toList();
    assertThat(grouped).containsExactlyInAnyOrderElementsOf(written);
  }

  private static Stream<Class<?>> withSubcommands(Class<?> command) {
    return Stream.concat(
        Stream.of(command),
        Stream.of(command.getAnnotation(Command.class).subcommands())
            .flatMap(HelpTest::withSubcommands));
  }
}
