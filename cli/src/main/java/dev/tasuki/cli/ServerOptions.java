package dev.tasuki.cli;

import dev.tasuki.values.message.Text;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say which starter a command calls, and as whom. */
public final class ServerOptions {
  @Option(
      names = "--server",
      paramLabel = "URL",
      description =
          "The address of the starter. Default: TASUKI_SERVER, then "
              + ServerCommand.DEFAULT_SERVER
              + ".")
  @Nullable String server;

  @Option(
      names = "--credentials",
      paramLabel = "FILE",
      description =
          "A token file that only its owner can read. Default: TASUKI_TOKEN, then secrets/credentials beside tasuki.yml if the starter is on this machine, then ~/.config/tasuki/credentials.")
  @Nullable Path credentials;

  /** Opens a client with the user's token. The caller closes it. */
  public Api open(TerminalCommand command) {
    Terminal terminal = command.terminal();
    URI base = base(command);
    UserToken token =
        new UserToken(
            terminal,
            Optional.ofNullable(credentials),
            terminal.configurationFile(Optional.empty()),
            base);
    if (credentials == null && !token.exists()) {
      throw command.wrongUsage("cli.token.none", token.source());
    }
    return open(terminal, base, token.read(), Optional.of(token.advice()));
  }

  static Api open(Terminal terminal, URI base, String token, Optional<Text> advice) {
    return new Api(base, token, advice, CommandOutbound.of(terminal), terminal.language());
  }

  URI base(TerminalCommand command) {
    String address =
        server != null
            ? server
            : command.terminal().variable("TASUKI_SERVER").orElse(ServerCommand.DEFAULT_SERVER);
    try {
      URI base = new URI(address.endsWith("/") ? address : address + "/");
      if (base.getHost() == null
          || !("http".equals(base.getScheme()) || "https".equals(base.getScheme()))) {
        throw command.wrongUsage("cli.server.invalid", address);
      }
      return base;
    } catch (URISyntaxException e) {
      throw new CliException(ExitCode.WRONG_USAGE, command.text("cli.server.invalid", address), e);
    }
  }
}
