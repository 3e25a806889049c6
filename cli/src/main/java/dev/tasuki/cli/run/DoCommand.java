package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.protocol.api.OneOffPlan;
import dev.tasuki.protocol.api.OneOffRequest;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "do",
    description = {
      "Proposes commands that no runbook has, as a one-off run.",
      "It shows the steps that they become. Nothing runs before a second person approves."
    })
public final class DoCommand extends ServerCommand {
  /** Ends pasted text. An empty line cannot, or the rest of a paste would reach the shell. */
  private static final String END = ".";

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "The commands. Without it, they are read from standard input.")
  @Nullable Path file;

  @Option(
      names = "--target",
      paramLabel = "NAME",
      description = "The cluster or account. Optional if the policy allows you only one.")
  @Nullable String target;

  @Option(names = "--reason", paramLabel = "TEXT", description = "The reason, for the approver.")
  @Nullable String reason;

  @Option(
      names = "--runner",
      paramLabel = "NAME",
      description = "Runs the commands that become no typed action.")
  @Nullable String runner;

  @Option(names = "--host", paramLabel = "NAME", description = "The host of that runner.")
  @Nullable String host;

  @Option(
      names = "--steps",
      description = "Reads steps in the runbook language instead of commands.")
  boolean steps;

  @Option(
      names = "--incident",
      paramLabel = "ID",
      description = "The incident that the run belongs to.")
  @Nullable String incident;

  @Option(
      names = "--after",
      paramLabel = "RUN",
      description = "Takes the target, the reason and the incident from that run.")
  @Nullable String after;

  @Option(names = "--watch", description = "Shows the run until it ends.")
  boolean watch;

  @Option(
      names = "--yes",
      description = "Starts without confirmation. Required without a terminal.")
  boolean yes;

  @Override
  public ExitCode execute() {
    if (reason == null && after == null) {
      throw wrongUsage("cli.do.reason");
    }
    Api api = api();
    Optional<String> text = Optional.of(file == null ? pasted() : read(file));
    OneOffRequest request =
        new OneOffRequest(
            Optional.ofNullable(target),
            Optional.ofNullable(reason),
            text.filter(_ -> !steps),
            text.filter(_ -> steps),
            Optional.ofNullable(runner),
            Optional.ofNullable(host),
            Optional.ofNullable(incident),
            Optional.ofNullable(after),
            Optional.empty());
    OneOffPlan plan = api.post("one-off-plans", request, OneOffPlan.class).value();
    StartFlow.show(this, new PlanText(language(), terminal().color()).of(plan));
    if (!yes) {
      if (!terminal().interactive()) {
        throw new CliException(ExitCode.NO, text("cli.do.yes"));
      }
      StartFlow.confirm(this, plan.plan().title(), plan.plan().target());
    }
    return StartFlow.tell(
        this,
        api,
        api.post("one-off-runs", request.confirmed(plan), StartAnswer.class),
        Mode.EXECUTE.word(),
        watch);
  }

  private String read(Path from) {
    Problems problems = new Problems();
    return SourceText.read(from, problems)
        .orElseThrow(() ->
            new CliException(
                ExitCode.WRONG_USAGE, problems.sorted().getFirst().text().in(language())))
        .content();
  }

  private String pasted() {
    boolean typed = terminal().interactive();
    if (typed) {
      terminal().complain(text("cli.do.paste"));
    }
    StringBuilder text = new StringBuilder();
    // The server refuses a text that is too long, and says how long one may be.
    while (text.length() <= SourceText.MAXIMUM_BYTES) {
      Optional<String> line = terminal().ask().apply("");
      if (line.isEmpty() || (typed && line.get().equals(END))) {
        break;
      }
      text.append(line.get()).append('\n');
    }
    return text.toString();
  }
}
