package dev.tasuki.cli.pause;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Terminal;
import dev.tasuki.protocol.api.SwitchesAnswer;
import dev.tasuki.protocol.command.UserCommand;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.runs.terminal.TerminalText;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    name = "resume",
    description = "Resumes what was paused. Resuming everything needs two users.")
public final class ResumeCommand extends SwitchCommand {
  @Option(
      names = "--failover",
      paramLabel = "VERSION",
      description =
          "Confirms this failover of Temporal: pauses, freezes and locks are as they should be.")
  Optional<Long> failover = Optional.empty();

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description =
          "When the pause began, as --output json shows it. A later pause is not resumed. Default: a terminal shows the pause of a target or of everything, and asks.")
  Optional<Instant> since = Optional.empty();

  @Override
  Optional<Instant> since() {
    Terminal reader = terminal().printingToErr();
    if (since.isPresent() || !reader.interactive() || (!all && target == null)) {
      return since;
    }
    Optional<Pause> shown =
        api().get("switches", SwitchesAnswer.class).value().paused().stream()
            .filter(it -> it.scope() == (all ? SwitchScope.EVERYTHING : SwitchScope.TARGET))
            .filter(it -> it.name().equals(all ? "" : target))
            .findFirst();
    if (shown.isPresent()) {
      reader.print(TerminalText.line(shown.get().inWords().in(language()), 1_200) + "\n");
      if (!reader.ask().apply(text("cli.switch.confirm")).orElse("").strip().matches("(?i)y|yes")) {
        throw new CliException(ExitCode.NO, text("cli.confirm.no"));
      }
    }
    return Optional.of(shown.map(Pause::since).orElse(Instant.EPOCH));
  }

  @Override
  Optional<Long> failover() {
    return failover;
  }

  @Override
  UserCommand command() {
    return UserCommand.RESUME;
  }
}
