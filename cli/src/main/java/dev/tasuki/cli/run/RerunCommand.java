package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.protocol.api.RepeatedStart;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.runs.terminal.TerminalText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "rerun",
    description = {
      "Starts a new run with the runbook, target, parameters and mode of an ended one.",
      "It is checked and approved like any other start."
    })
public final class RerunCommand extends OneRunCommand {
  @Option(
      names = "-p",
      paramLabel = "NAME=VALUE",
      description = "Replaces a parameter. Repeatable.")
  Map<String, String> parameters = new LinkedHashMap<>();

  @Option(
      names = "--mode",
      paramLabel = "MODE",
      description = "Replaces the mode: dry-run, diagnose or execute.")
  @Nullable String mode;

  @Option(names = "--reason", paramLabel = "TEXT", description = "Replaces the reason.")
  @Nullable String reason;

  @Option(
      names = "--changed",
      description = "With --yes, starts it even if the runbook has changed since.")
  boolean changed;

  @Mixin StartFlow flow = new StartFlow();

  @Override
  public ExitCode execute() {
    Api api = api();
    RepeatedStart again = api.get(RunPaths.whole(run) + "/rerun", RepeatedStart.class).value();
    StartRequest first = again.request();
    String chosen = Optional.ofNullable(mode).or(first::mode).orElseThrow();
    flow.check(this, chosen);
    again
        .differences()
        .forEach(text -> terminal().complain(TerminalText.line(text.in(language()))));
    if (flow.yes && !changed && !again.differences().isEmpty()) {
      throw new CliException(ExitCode.NO, text("cli.again.changed"));
    }
    SortedMap<String, Object> values = new TreeMap<>(first.parameters());
    values.putAll(parameters);
    return flow.start(
        this,
        api,
        new StartRequest(
            first.runbook(),
            first.target(),
            values,
            Optional.of(chosen),
            Optional.ofNullable(reason).or(first::reason),
            Optional.empty(),
            first.incident(),
            first.drill()));
  }
}
