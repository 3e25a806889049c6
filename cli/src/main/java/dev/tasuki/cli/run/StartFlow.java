package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.cli.TypedMoments;
import dev.tasuki.protocol.api.DelayedStart;
import dev.tasuki.protocol.api.DelayedStartRequest;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** From a request to its run: the plan, the confirmation and the start, now or at a later time. */
final class StartFlow {
  private static final String EXECUTE = "execute";
  private static final List<String> MODES = List.of("diagnose", "dry-run", EXECUTE);
  private static final String PRODUCTION = "production";

  @Option(
      names = "--at",
      paramLabel = "TIME",
      description = "Starts it later: 22:00, \"2027-01-08 22:00\", or 2h from now.")
  @Nullable String at;

  @Option(names = "--watch", description = "Shows the run until it ends.")
  boolean watch;

  @Option(
      names = "--yes",
      description = "Executes without confirmation. Required without a terminal.")
  boolean yes;

  /** Refuses options that do not fit, before anything is sent. */
  void check(ServerCommand command, String mode) {
    if (!MODES.contains(mode)) {
      throw command.wrongUsage("cli.start.mode", mode);
    }
    if (mode.equals(EXECUTE) && !yes && !command.terminal().interactive()) {
      throw command.wrongUsage("cli.start.yes");
    }
    if (time(command).isPresent() && watch) {
      throw command.wrongUsage("cli.delayed.watch");
    }
  }

  ExitCode start(ServerCommand command, Api api, StartRequest wanted) {
    String mode = wanted.mode().orElseThrow();
    Optional<Instant> later = time(command);
    StartRequest request = wanted;
    if (mode.equals(EXECUTE)) {
      PlanAnswer plan = api.post("plans", wanted, PlanAnswer.class).value();
      show(command, new PlanText(command.language(), command.terminal().color()).of(plan));
      if (!yes) {
        later.ifPresent(time ->
            command
                .terminal()
                .complain(command.text("cli.delayed.plan", DelayedCommand.time(command, time))));
        confirm(command, wanted.runbook(), plan.target());
      }
      request =
          wanted.confirmed(
              Optional.of(plan.target())
                  .filter(Target::isPlace)
                  .map(Target::name)
                  .or(wanted::target),
              plan.definitionDigest());
    }
    if (later.isPresent()) {
      return command.print(
          api.post(
              "delayed-starts", new DelayedStartRequest(request, later.get()), DelayedStart.class),
          start -> command.terminal().fitted(DelayedCommand.told(command, start)));
    }
    return tell(command, api, api.post("runs", request, StartAnswer.class), mode, watch);
  }

  /** Says that the run has started, and follows it if the user wants that. */
  static ExitCode tell(
      ServerCommand command, Api api, Api.Reply<StartAnswer> reply, String mode, boolean watch) {
    command.print(
        reply, started -> command.terminal().fitted(StartCommand.told(started, mode, command)));
    return watch
        ? new RunWatch(api, command.terminal(), command.output, command.language(), false)
            .afterStart(reply.value().id())
        : ExitCode.DONE;
  }

  private Optional<Instant> time(ServerCommand command) {
    if (at == null) {
      return Optional.empty();
    }
    String typed = at;
    Optional<Duration> delay = DurationText.parse(typed);
    if (delay.isPresent()) {
      return Optional.of(
          command.terminal().clock().instant().plus(delay.get()).truncatedTo(ChronoUnit.SECONDS));
    }
    // A day alone would be taken for its last second.
    if (!typed.contains(":")) {
      throw command.wrongUsage("cli.delayed.time", TerminalText.line(typed));
    }
    return Optional.of(new TypedMoments(command).future(typed));
  }

  /** With JSON output, the plan is only for the user to read, so it goes to standard error. */
  static void show(ServerCommand command, String text) {
    if (command.output == Output.json) {
      command.terminal().complain(text.stripTrailing());
    } else {
      command.terminal().show(text);
    }
  }

  /**
   * In production, the user types the target's name instead of "yes", to show that they know where
   * the run acts.
   */
  static void confirm(ServerCommand command, String runbook, Target where) {
    boolean named = where.isPlace() && where.environment().equals(PRODUCTION);
    String approval =
        named
            ? command.text("cli.start.confirm.name", where.kind(), where.name())
            : command.text("cli.start.confirm.yes", runbook);
    String wanted = named ? where.name() : "yes";
    String typed = command.terminal().ask().apply(approval).map(String::strip).orElse("");
    if (!typed.equals(wanted)) {
      throw new CliException(ExitCode.NO, command.text("cli.start.unconfirmed", wanted));
    }
  }
}
