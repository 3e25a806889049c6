package dev.tasuki.cli.author;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.customise.CopyDifferences;
import dev.tasuki.cli.meaning.ChangeReport;
import dev.tasuki.cli.meaning.RevisionComparison;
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
      "With one copy of a shipped runbook, shows your changes and the shipped ones apart. Exits with 1 if the shipped one has changed.",
      "With --base, reports what has changed in meaning since a Git revision. Exits with 1 if anything has, and with 2 if it cannot compare."
    })
public final class DiffCommand extends LibraryCommand {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "A",
      description = "A file, or the id of a runbook. With --base, a folder.")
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

  @Option(
      names = "--base",
      paramLabel = "REVISION",
      description =
          "Compares all runbooks and tasuki.yml at this Git revision with the working tree.")
  Optional<String> base = Optional.empty();

  @Option(names = "--markdown", description = "With --base, prints the report as Markdown.")
  boolean markdown;

  @Override
  public ExitCode execute() throws IOException {
    if (base.isPresent()) {
      return since(base.get());
    }
    if (before.isEmpty() || markdown) {
      throw wrongUsage("meaning.usage");
    }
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

  private ExitCode since(String revision) throws IOException {
    if (after.isPresent() || merged || (markdown && output == Output.json)) {
      throw wrongUsage("meaning.usage");
    }
    Optional<Path> folder = Optional.of(before).filter(name -> !name.isEmpty()).map(Path::of);
    if (folder.isPresent() && !Files.isDirectory(folder.get())) {
      throw wrongUsage("meaning.no-folder", before);
    }
    Optional<Path> settings =
        Optional.ofNullable(config)
            .or(() -> folder.flatMap(RevisionComparison::settingsAround))
            .or(this::configurationFile)
            .or(() -> RevisionComparison.settingsAround(Path.of("")));
    ChangeReport report = new RevisionComparison(this, settings, folder).with(revision);
    // Terminal.print would rewrite the name of the command in what the report quotes.
    terminal()
        .out()
        .print(
            output == Output.json ? report.json() : markdown ? report.markdown() : report.text());
    terminal().out().flush();
    return report.isEmpty() ? ExitCode.DONE : ExitCode.NO;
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
            .orElseThrow(() ->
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
