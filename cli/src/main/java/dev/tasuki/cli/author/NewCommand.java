package dev.tasuki.cli.author;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.runbook.copy.Origin;
import dev.tasuki.runbook.copy.ShippedCopy;
import dev.tasuki.runbook.format.RunbookSkeleton;
import dev.tasuki.runbook.library.ShippedFiles;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "new", description = "Creates a runbook from a template or a shipped runbook.")
public final class NewCommand extends TerminalCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "ID",
      description = "The runbook's id. Default with --from: the id of the shipped runbook.")
  Optional<String> named = Optional.empty();

  @Option(
      names = "--from",
      paramLabel = "RUNBOOK",
      description = "Copies the folder of this shipped runbook, and records it as the origin.")
  Optional<String> from = Optional.empty();

  @Option(
      names = "--folder",
      paramLabel = "FOLDER",
      description = "Where to write ID.yaml. Default: the current folder.")
  Path folder = Path.of("");

  @Override
  public ExitCode execute() throws IOException {
    String id = named.or(() -> from).orElse("");
    if (!id.matches("[a-z][a-z0-9]*(-[a-z0-9]+)*") || id.length() > 63) {
      throw wrongUsage("cli.new.id", id);
    }
    Map<String, String> files =
        from.isPresent() ? copy(from.get(), id) : Map.of(id + ".yaml", RunbookSkeleton.runbook(id));
    for (String name : files.keySet()) {
      if (Files.exists(folder.resolve(name))) {
        throw new CliException(ExitCode.NO, text("cli.new.exists", folder.resolve(name)));
      }
    }
    Files.createDirectories(folder.toAbsolutePath());
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(
          folder.resolve(file.getKey()), file.getValue(), StandardOpenOption.CREATE_NEW);
    }
    terminal().print(text("cli.new.done", folder.resolve(id + ".yaml")) + "\n");
    from.ifPresent(shipped -> explainCopy(shipped, id));
    return ExitCode.DONE;
  }

  private void explainCopy(String shipped, String id) {
    terminal().print(text(shipped.equals(id) ? "cli.new.hides" : "cli.new.beside", shipped) + "\n");
    List<String> shared = ShippedCopy.shared(ShippedCopy.files(shipped, id));
    if (!shared.isEmpty()) {
      terminal()
          .print(
              Text.of("customise.new.shared", String.join(", ", shared)).in(terminal().language())
                  + "\n");
    }
    terminal()
        .print(
            Text.of("customise.new.origin", Origin.beside(folder.resolve(id + ".yaml")))
                    .in(terminal().language())
                + "\n");
  }

  private Map<String, String> copy(String shipped, String id) throws IOException {
    Set<String> known = ShippedFiles.folders().keySet();
    if (!known.contains(shipped)) {
      throw new CliException(
          ExitCode.WRONG_USAGE,
          NearestName.of(shipped, known)
              .map(near -> text("cli.runbook.near", shipped, near))
              .orElseGet(() -> text("cli.runbook.unknown", shipped)));
    }
    Origin origin = Origin.now(shipped, id);
    Map<String, String> files = new TreeMap<>(origin.files());
    files.put(Origin.beside(Path.of(id + ".yaml")).toString(), origin.json());
    return files;
  }
}
