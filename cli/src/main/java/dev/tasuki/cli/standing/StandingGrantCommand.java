package dev.tasuki.cli.standing;

import dev.tasuki.cli.Api;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.cli.Output;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.cli.ShellWord;
import dev.tasuki.cli.Terminal;
import dev.tasuki.protocol.api.GrantRequest;
import dev.tasuki.protocol.api.StandingView;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "grant", description = "Shows a standing approval and grants it.")
final class StandingGrantCommand extends ServerCommand {
  private static final String ALGORITHM = "sha256:";
  private static final int SHOWN_DIGITS = 12;

  @Parameters(paramLabel = "ID", description = "Id of the standing approval.")
  String id = "";

  @Option(
      names = "--digest",
      paramLabel = "PREFIX",
      description =
          "At least 8 digits of the digest of what you have read. Required without a terminal.")
  @Nullable String digest;

  @Option(
      names = "--reason",
      paramLabel = "TEXT",
      description = "The reason, recorded in the journal.")
  String reason = "";

  @Override
  public ExitCode execute() {
    Optional<String> digits = Optional.ofNullable(digest).map(this::digestDigits);
    Api api = api();
    StandingView view = api.get(StandingCommand.path(id), StandingView.class).value();
    StandingText text = new StandingText(this);
    Terminal reader = output == Output.text ? terminal() : terminal().printingToErr();
    if (output == Output.text || digits.isEmpty()) {
      reader.print(text.whole(view) + "\n");
    }
    if (digits.isEmpty()) {
      confirm(reader, view);
    } else if (!view.digest().startsWith(ALGORITHM + digits.get())) {
      throw new CliException(ExitCode.NO, text("standing.changed", view.id()));
    }
    GrantRequest grant = new GrantRequest(view.revision(), view.digest(), reason);
    return print(
        api.post(StandingCommand.path(id) + "/grants", grant, StandingView.class), text::state);
  }

  private void confirm(Terminal reader, StandingView view) {
    if (!reader.interactive()) {
      throw wrongUsage(
          "cli.standing.digest-missing",
          view.id(),
          view.digest().substring(ALGORITHM.length(), ALGORITHM.length() + SHOWN_DIGITS)
              + (reason.isEmpty() ? "" : " --reason " + ShellWord.of(reason))
              + connectionOptions());
    }
    if (!reader.ask().apply(text("cli.standing.confirm")).orElse("").strip().matches("(?i)y|yes")) {
      throw new CliException(ExitCode.NO, text("cli.confirm.no"));
    }
  }
}
