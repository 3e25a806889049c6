package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.record.Target;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "start",
    description = {
      "Starts a run.",
      "In execute mode, it first shows the plan and asks for confirmation."
    })
public final class StartCommand extends NewRunCommand {
  private static final String EXECUTE = "execute";
  private static final List<String> MODES = List.of("diagnose", "dry-run", EXECUTE);
  private static final String PRODUCTION = "production";

  @Option(
      names = "--mode",
      paramLabel = "MODE",
      description = "dry-run (default), diagnose or execute.")
  String mode = "dry-run";

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "The reason, recorded with the run.")
  @Nullable String reason;

  @Option(
      names = "--incident",
      paramLabel = "ID",
      description = "The incident that the run and its child runs belong to.")
  @Nullable String incident;

  @Option(names = "--drill", description = "Marks the run as a drill. Runbooks can read this.")
  boolean drill;

  @Option(names = "--watch", description = "Shows the run until it ends.")
  boolean watch;

  @Option(
      names = "--yes",
      description = "Executes without confirmation. Required without a terminal.")
  boolean yes;

  @Override
  public ExitCode execute() {
    if (!MODES.contains(mode)) {
      throw wrongUsage("cli.start.mode", mode);
    }
    boolean executes = mode.equals(EXECUTE);
    if (executes && !yes && !terminal().interactive()) {
      throw wrongUsage("cli.start.yes");
    }
    Api api = api();
    StartRequest request = request(Optional.ofNullable(target), Optional.empty());
    if (executes) {
      PlanAnswer plan = api.post("plans", request, PlanAnswer.class).value();
      show(plan);
      if (!yes) {
        confirm(plan.target());
      }
      request =
          request(
              Optional.of(plan.target()).filter(Target::isPlace).map(Target::name),
              Optional.of(plan.definitionDigest()));
    }
    Api.Reply<StartAnswer> reply = api.post("runs", request, StartAnswer.class);
    StartAnswer answer = reply.value();
    print(reply, started -> terminal().fitted(told(started, mode, language())));
    return watch
        ? new RunWatch(api, terminal(), output, language(), false).afterStart(answer.id())
        : ExitCode.DONE;
  }

  private StartRequest request(Optional<String> where, Optional<String> definition) {
    return new StartRequest(
        runbook,
        where,
        new TreeMap<>(parameters),
        Optional.of(mode),
        Optional.ofNullable(reason),
        definition,
        Optional.ofNullable(incident),
        drill ? Optional.of(true) : Optional.empty());
  }

  /** With JSON output, the plan is only for the user to read, so it goes to standard error. */
  private void show(PlanAnswer plan) {
    String text = new PlanText(language(), terminal().color()).of(plan);
    if (output == Output.json) {
      terminal().complain(text.stripTrailing());
    } else {
      terminal().show(text);
    }
  }

  /**
   * In production, the user types the target's name instead of "yes", to show that they know where
   * the run acts.
   */
  private void confirm(Target where) {
    boolean named = where.isPlace() && where.environment().equals(PRODUCTION);
    String approval =
        named
            ? text("cli.start.confirm.name", where.kind(), where.name())
            : text("cli.start.confirm.yes", runbook);
    String wanted = named ? where.name() : "yes";
    String typed = terminal().ask().apply(approval).map(String::strip).orElse("");
    if (!typed.equals(wanted)) {
      throw new CliException(ExitCode.NO, text("cli.start.unconfirmed", wanted));
    }
  }

  static String told(StartAnswer answer, String mode, Locale language) {
    StringBuilder text = new StringBuilder();
    text.append(
        Text.of(answer.joined() ? "cli.start.joined" : "cli.start.started", answer.id(), mode)
            .in(language));
    text.append('\n').append(LinkLines.of(answer.links(), language));
    answer.warning().ifPresent(why -> text.append(TerminalText.line(why)).append('\n'));
    if (!answer.open().isEmpty()) {
      text.append(Text.of("cli.start.open").in(language)).append('\n');
      answer.open().forEach(line -> text.append("  ").append(TerminalText.line(line)).append('\n'));
    }
    text.append(Text.of("cli.start.next", answer.id()).in(language)).append('\n');
    return text.toString();
  }
}
