package dev.tasuki.cli.author;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.customise.CopyDifferences;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.copy.Origin;
import dev.tasuki.runbook.format.Differences;
import dev.tasuki.runbook.library.SingleFiles;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "diff",
    description = {
      "Compares two runbooks. Exits with 1 if their meaning differs.",
      "With one copy of a shipped runbook, shows your changes and the shipped ones apart. Exits with 1 if the shipped one has changed."
    })
public final class DiffCommand extends LibraryCommand {
  @Parameters(index = "0", paramLabel = "A", description = "A file, or the id of a runbook.")
  String before = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "B",
      description = "A file, or the id of a runbook.")
  Optional<String> after = Optional.empty();

  @Option(
      names = "--merged",
      description = "Records that the copy A has taken over the changes of this release.")
  boolean merged;

  @Override
  public ExitCode execute() throws IOException {
    if (after.isEmpty()) {
      return withOrigin();
    }
    if (merged) {
      throw new CliException(
          ExitCode.WRONG_USAGE, Text.of("customise.diff.merged.one").in(terminal().language()));
    }
    List<Differences.Difference> differences =
        Differences.between(find(before).pin(), find(after.get()).pin());
    if (output == Output.json) {
      terminal().print(Json.write(Map.of("differences", differences)) + "\n");
    } else if (differences.isEmpty()) {
      terminal().print(text("cli.diff.none") + "\n");
    } else {
      differences.forEach(difference -> terminal().print(difference.text() + "\n"));
    }
    return differences.isEmpty() ? ExitCode.DONE : ExitCode.NO;
  }

  private ExitCode withOrigin() throws IOException {
    Path copy =
        Files.isRegularFile(Path.of(before))
            ? Path.of(before)
            : Path.of(known(library(), before).source().file());
    Path file = Origin.beside(copy);
    if (!Files.exists(file)) {
      throw new CliException(
          ExitCode.WRONG_USAGE,
          Text.of("customise.diff.no-origin", before).in(terminal().language()));
    }
    Origin origin =
        Origin.read(file)
            .orElseThrow(
                () ->
                    new CliException(
                        ExitCode.NO,
                        Text.of("customise.diff.damaged", file).in(terminal().language())));
    if (merged) {
      if (origin.latest().files().isEmpty()) {
        throw new CliException(ExitCode.NO, text("cli.runbook.unknown", origin.runbook()));
      }
      Files.writeString(file, origin.latest().json());
      origin = origin.latest();
    }
    CopyDifferences differences = CopyDifferences.of(origin, copy);
    terminal()
        .print(
            output == Output.json
                ? Json.write(differences) + "\n"
                : differences.text(copy, terminal().language(), terminal().color()));
    return differences.theirs().isEmpty() ? ExitCode.DONE : ExitCode.NO;
  }

  private CheckedRunbook find(String name) {
    Path file = Path.of(name);
    Catalogue catalogue = catalogue();
    Optional<CheckedRunbook> found =
        Files.isRegularFile(file)
            ? SourceText.read(file, new Problems())
                .flatMap(source -> SingleFiles.runbook(source, folders(), catalogue))
            : library().find(name);
    return found.orElseThrow(() -> new CliException(ExitCode.NO, text("cli.diff.unsound", name)));
  }
}
