package dev.tasuki.cli.incident;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.CommandGroup;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.cli.Terminal;
import dev.tasuki.cli.TerminalCommand;
import dev.tasuki.incidents.drill.DrillFile;
import dev.tasuki.incidents.drill.DrillProgress;
import dev.tasuki.incidents.drill.DrillText;
import dev.tasuki.protocol.api.DrillAbortRequest;
import dev.tasuki.protocol.api.DrillRequest;
import dev.tasuki.values.problem.ProblemRenderer;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.SourceTexts;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "drill",
    description = "Simulates an incident for practice, on targets that are marked for drills.",
    subcommands = {
      DrillGroup.Check.class,
      DrillGroup.Start.class,
      DrillGroup.Show.class,
      DrillGroup.Abort.class
    })
public final class DrillGroup extends CommandGroup {
  /** The text of a scenario; with mistakes in it the command ends and shows them. */
  private static String scenario(Path file, Terminal terminal) {
    Problems problems = new Problems();
    Optional<SourceText> source = SourceText.read(file, problems);
    if (source.flatMap(text -> DrillFile.read(text, problems)).isEmpty()) {
      String told =
          ProblemRenderer.text(
              problems.sorted(), new SourceTexts(source.stream().toList()), terminal.language());
      throw new CliException(ExitCode.NO, "\n" + told.stripTrailing());
    }
    return source.orElseThrow().content();
  }

  private static String words(List<DrillProgress> drills, Terminal terminal) {
    return DrillText.of(drills, terminal.language(), terminal.zone()).plain();
  }

  @Command(name = "check", description = "Checks the syntax of a scenario without running it.")
  static final class Check extends TerminalCommand {
    @Parameters(paramLabel = "FILE", description = "The scenario.")
    Path file = Path.of("");

    @Override
    public ExitCode execute() {
      var _ = scenario(file, terminal());
      terminal().print(text("cli.check.configuration", file) + "\n");
      return ExitCode.DONE;
    }
  }

  @Command(name = "start", description = "Starts a drill from a scenario.")
  static final class Start extends ServerCommand {
    @Parameters(paramLabel = "FILE", description = "The scenario.")
    Path file = Path.of("");

    @Override
    public ExitCode execute() {
      DrillRequest request =
          new DrillRequest(scenario(file, terminal()), UUID.randomUUID().toString());
      Api.Reply<DrillProgress> reply = api().post("drills", request, DrillProgress.class);
      return print(reply, drill -> words(List.of(drill), terminal()));
    }
  }

  @Command(
      name = "show",
      description = "Shows the latest drill of each target, with its score and the previous one.")
  static final class Show extends ServerCommand {
    @Override
    public ExitCode execute() {
      Api.Reply<List<DrillProgress>> reply = api().list("drills", DrillProgress.class);
      String shown =
          reply.value().stream()
              .collect(
                  Collectors.groupingBy(
                      DrillProgress::target, LinkedHashMap::new, Collectors.toList()))
              .values()
              .stream()
              .map(drills -> words(drills, terminal()))
              .collect(Collectors.joining("\n"));
      return print(reply, _ -> shown.isEmpty() ? text("cli.drill.none") + "\n" : shown);
    }
  }

  @Command(
      name = "abort",
      description = "Ends a drill at once and rolls back its changes. Anyone may do this.")
  static final class Abort extends ServerCommand {
    @Parameters(paramLabel = "WORD", description = "The abort word of the drill.")
    String word = "";

    @Override
    public ExitCode execute() {
      return order(api(), "drills/abort", new DrillAbortRequest(word));
    }
  }
}
