package dev.tasuki.cli;

import dev.tasuki.protocol.api.login.LoginIssuer;
import dev.tasuki.protocol.api.login.SessionAnswer;
import dev.tasuki.runs.terminal.TerminalText;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "login", description = "Logs in with your OpenID provider.")
final class LoginCommand extends ServerCommand {
  @Option(
      names = "--issuer",
      paramLabel = "NAME",
      description = "A name from api.issuers. Required if there are several for users.")
  Optional<String> issuer = Optional.empty();

  @Override
  public ExitCode execute() throws IOException, InterruptedException {
    Path file =
        (connection.credentials != null
                ? connection.credentials
                : UserToken.defaultFile(
                    terminal(), terminal().configurationFile(Optional.empty()), base()))
            .toAbsolutePath();
    if (Files.exists(file) && !Files.readString(file).startsWith(SessionAnswer.PREFIX)) {
      throw new CliException(ExitCode.NO, text("cli.login.taken", file));
    }
    DeviceLogin login = new DeviceLogin(terminal(), language());
    URI starter = login.privateUrl(base().toString());
    List<LoginIssuer> all = api(starter, "").list("issuers", LoginIssuer.class).value();
    List<LoginIssuer> meant =
        all.stream().filter(one -> issuer.map(one.name()::equals).orElse(true)).toList();
    if (meant.size() != 1) {
      throw wrongUsage(
          all.isEmpty() ? "cli.login.none" : "cli.login.which",
          TerminalText.line(all.stream().map(LoginIssuer::name).collect(Collectors.joining(", "))));
    }
    SessionAnswer session =
        api(starter, login.idToken(meant.getFirst()))
            .post("sessions", Map.of(), SessionAnswer.class)
            .value();
    SecretFile.folder(Objects.requireNonNull(file.getParent()));
    Files.deleteIfExists(file);
    SecretFile.write(file, session.token() + "\n");
    terminal()
        .print(
            (output == Output.json
                    ? Json.write(Map.of("person", session.person(), "expires", session.expires()))
                    : text(
                        "cli.login.done",
                        TerminalText.line(session.person()),
                        time(session.expires()),
                        file))
                + "\n");
    if (terminal().variable("TASUKI_TOKEN").isPresent()) {
      terminal().complain(text("cli.login.variable"));
    }
    return ExitCode.DONE;
  }
}
