package dev.tasuki.cli.author;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.format.Differences;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "diff",
    description = "Compares two runbooks. Exits with 1 if their meaning differs.")
public final class DiffCommand extends LibraryCommand {
  @Parameters(index = "0", paramLabel = "A", description = "A file, or the id of a runbook.")
  String before = "";

  @Parameters(index = "1", paramLabel = "B", description = "A file, or the id of a runbook.")
  String after = "";

  @Override
  public ExitCode execute() {
    List<Differences.Difference> differences =
        Differences.between(find(before).pin(), find(after).pin());
    if (output == Output.json) {
      terminal().print(Json.write(Map.of("differences", differences)) + "\n");
    } else if (differences.isEmpty()) {
      terminal().print(text("diff.none") + "\n");
    } else {
      differences.forEach(difference -> terminal().print(difference.text() + "\n"));
    }
    return differences.isEmpty() ? ExitCode.DONE : ExitCode.NO;
  }

  private CheckedRunbook find(String name) {
    Path file = Path.of(name);
    Optional<CheckedRunbook> found =
        Files.isRegularFile(file)
            ? SourceText.read(file, new Problems())
                .flatMap(source -> Library.runbook(source, folders(), StandardCatalogue.get()))
            : library().find(name);
    return found.orElseThrow(() -> new CliException(ExitCode.NO, text("diff.unsound", name)));
  }
}
