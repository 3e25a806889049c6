package dev.tasuki.cli.author;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.runbook.format.Formatter;
import dev.tasuki.runbook.library.RunbookFolders;
import dev.tasuki.runbook.parse.FileKind;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.ProblemRenderer;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.SourceTexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "fmt", description = "Formats runbooks, keeping their comments and meaning.")
public final class FmtCommand extends TerminalCommand {
  @Parameters(
      arity = "0..*",
      paramLabel = "PATH",
      description = "Runbook files or folders. Default: the current folder.")
  List<Path> paths = new ArrayList<>();

  @Option(
      names = "--check",
      description = "Lists the files that need formatting, without changing them.")
  boolean check;

  private final List<Problem> problems = new ArrayList<>();
  private final List<SourceText> sources = new ArrayList<>();

  @Override
  public ExitCode execute() throws IOException {
    boolean good = true;
    int files = 0;
    for (Path path : paths.isEmpty() ? List.of(Path.of("")) : paths) {
      if (!path.toString().isEmpty() && !Files.exists(path)) {
        throw new CliException(ExitCode.NO, text("cli.check.none", path));
      }
      for (Path file : Files.isDirectory(path) ? within(path) : List.of(path)) {
        good &= format(file);
        files++;
      }
    }
    if (!problems.isEmpty()) {
      terminal()
          .print(ProblemRenderer.text(problems, new SourceTexts(sources), terminal().language()));
      return ExitCode.NO;
    }
    if (good) {
      terminal().print(text("cli.fmt.good", files) + "\n");
    }
    return good || !check ? ExitCode.DONE : ExitCode.NO;
  }

  /**
   * Returns false if the file needed formatting. Problems in reading it are collected separately.
   */
  private boolean format(Path file) throws IOException {
    Problems found = new Problems();
    Optional<SourceText> source = SourceText.read(file, found);
    source.ifPresent(sources::add);
    Optional<String> formatted = source.flatMap(text -> Formatter.format(text, found));
    problems.addAll(found.sorted());
    if (formatted.isEmpty() || formatted.get().equals(Files.readString(file))) {
      return true;
    }
    if (check) {
      terminal().print(text("cli.fmt.would", file) + "\n");
    } else {
      Files.writeString(file, formatted.get());
      terminal().print(text("cli.fmt.done", file) + "\n");
    }
    return false;
  }

  private static List<Path> within(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return RunbookFolders.notCarried(files.filter(FmtCommand::isOfTheLanguage).sorted().toList());
    }
  }

  private static boolean isOfTheLanguage(Path file) {
    if (!RunbookFolders.isYaml(file)) {
      return false;
    }
    return SourceText.read(file, new Problems()).stream()
        .flatMap(source -> source.content().lines())
        .filter(line -> !line.isBlank() && !line.startsWith("#") && !line.startsWith("---"))
        .limit(1)
        .anyMatch(line ->
            Arrays.stream(FileKind.values()).anyMatch(kind -> line.startsWith(kind.word() + ":")));
  }
}
