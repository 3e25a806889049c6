package dev.tasuki.cli.author;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ServerOptions;
import dev.tasuki.cli.ShellWord;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.cli.plugin.PluginProject;
import dev.tasuki.cli.repository.NewRepository;
import dev.tasuki.cli.run.RunPaths;
import dev.tasuki.runbook.copy.Origin;
import dev.tasuki.runbook.copy.ShippedCopy;
import dev.tasuki.runbook.format.RunbookSkeleton;
import dev.tasuki.runbook.library.ShippedFiles;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "new",
    description = {
      "Creates a runbook, a repository for runbooks, or a Java project.",
      "\"new ID\" writes a runbook, and \"new action NAME\" a Maven project."
    })
public final class NewCommand extends TerminalCommand {
  @Mixin ServerOptions server = new ServerOptions();

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "ID",
      description = "The runbook's id. Default with --from: the id of the shipped runbook.")
  Optional<String> named = Optional.empty();

  // "action" is no subcommand, because by itself it is the id of a runbook.
  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NAME",
      description =
          "After the word action: the name of the plug-in or of its change, such as billing or billing.pause.")
  Optional<String> action = Optional.empty();

  @Option(
      names = "--from",
      paramLabel = "RUNBOOK",
      description = "Copies the folder of this shipped runbook, and records it as the origin.")
  Optional<String> from = Optional.empty();

  @Option(
      names = "--from-run",
      paramLabel = "RUN",
      description =
          "Writes the steps of this one-off run, and a test. Only this needs the starter.")
  Optional<String> fromRun = Optional.empty();

  @Option(
      names = "--folder",
      paramLabel = "FOLDER",
      description = "Where to write ID.yaml or the project's folder. Default: the current folder.")
  Path folder = Path.of("");

  @Option(
      names = "--repository",
      paramLabel = "FOLDER",
      description = "Creates a team's repository there: an example, its tests, the schema and CI.")
  Optional<Path> repository = Optional.empty();

  @Override
  public ExitCode execute() throws IOException {
    if (fromRun.isPresent()
        && (named.isEmpty() || from.isPresent() || action.isPresent() || repository.isPresent())) {
      throw wrongUsage("cli.new.from-run.usage");
    }
    if (repository.isPresent()) {
      if (named.isPresent() || from.isPresent()) {
        throw wrongUsage("repository.usage");
      }
      new NewRepository(this).writeInto(folder.resolve(repository.get()));
      return ExitCode.DONE;
    }
    String id = named.or(() -> from).orElse("");
    if (action.isPresent()) {
      if (!id.equals("action") || from.isPresent()) {
        throw wrongUsage("cli.new.usage", TerminalText.line(action.get()));
      }
      new PluginProject(this, action.get()).writeBelow(folder);
      return ExitCode.DONE;
    }
    if (!id.matches("[a-z][a-z0-9]*(-[a-z0-9]+)*") || id.length() > 63) {
      throw wrongUsage("cli.new.id", id);
    }
    Map<String, String> files = files(id);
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
    if (fromRun.isPresent()) {
      String test = folder.resolve(id + ".test.yaml").toString();
      String where = ShellWord.of(folder.toString().isEmpty() ? "." : folder.toString());
      terminal().print(text("cli.new.from-run.test", test, where) + "\n");
    } else if (id.equals("action") && from.isEmpty()) {
      terminal().complain(text("cli.new.action.hint"));
    }
    return ExitCode.DONE;
  }

  private Map<String, String> files(String id) throws IOException {
    if (fromRun.isEmpty()) {
      return from.isPresent()
          ? copy(from.get(), id)
          : Map.of(id + ".yaml", RunbookSkeleton.runbook(id));
    }
    String run = RunPaths.whole(fromRun.get());
    try (Api api = server.open(this)) {
      return Map.of(
          id + ".yaml",
          new String(api.bytes(run + "/runbook?name=" + id), StandardCharsets.UTF_8),
          id + ".test.yaml",
          new String(api.bytes(run + "/runbook-test?name=" + id), StandardCharsets.UTF_8));
    }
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
