package dev.tasuki.cli.run;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.message.Text;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "start",
    description = {
      "Starts a run.",
      "In execute mode, it first shows the plan and asks for confirmation."
    })
public final class StartCommand extends NewRunCommand {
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

  @Mixin StartFlow flow = new StartFlow();

  @Override
  public ExitCode execute() {
    flow.check(this, mode);
    Api api = api();
    return flow.start(
        this,
        api,
        new StartRequest(
            runbook,
            Optional.ofNullable(target),
            uploaded(api),
            Optional.of(mode),
            Optional.ofNullable(reason),
            Optional.empty(),
            Optional.ofNullable(incident),
            drill ? Optional.of(true) : Optional.empty()));
  }

  static String told(StartAnswer answer, String mode, ServerCommand command) {
    Locale language = command.language();
    StringBuilder text = new StringBuilder();
    text.append(
        Text.of(answer.joined() ? "cli.start.joined" : "cli.start.started", answer.id(), mode)
            .in(language));
    text.append('\n').append(LinkLines.of(answer.links(), language));
    answer.warning().ifPresent(why -> text.append(TerminalText.line(why)).append('\n'));
    if (!answer.open().isEmpty()) {
      text.append(Text.of("cli.start.open", answer.target()).in(language)).append('\n');
      answer.open().forEach(line -> text.append("  ").append(TerminalText.line(line)).append('\n'));
    }
    text.append(command.text("cli.start.next", answer.id(), command.connectionOptions()))
        .append('\n');
    return text.toString();
  }
}
