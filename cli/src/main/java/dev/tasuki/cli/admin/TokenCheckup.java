package dev.tasuki.cli.admin;

import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ServerCommand;
import dev.tasuki.cli.Terminal;
import dev.tasuki.cli.UserToken;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Warns if the user's commands would send a token that this installation does not know. */
record TokenCheckup(Terminal terminal, Path file, TasukiConfiguration configuration) {
  private static final String PART = "people";

  /** Only the starter knows sessions and the tokens of an OpenID provider. */
  private static final String CONFIGURED_PREFIX = "tsk_";

  /** With {@code TASUKI_SERVER}, the token may be meant for another installation. */
  Optional<Diagnosis> look() {
    UserToken token =
        new UserToken(
            terminal,
            Optional.empty(),
            Optional.of(file),
            URI.create(ServerCommand.DEFAULT_SERVER));
    if (!token.exists() || terminal.variable("TASUKI_SERVER").isPresent()) {
      return Optional.empty();
    }
    try {
      return isUnknown(token.read())
          ? Optional.of(
              Diagnosis.warning(
                  PART,
                  Text.of("cli.doctor.token").in(terminal.language()),
                  token.advice().in(terminal.language())))
          : Optional.empty();
    } catch (CliException unusable) {
      return Optional.of(
          new Diagnosis(
              PART,
              Diagnosis.Condition.WARNING,
              String.valueOf(unusable.getMessage()),
              Optional.empty()));
    }
  }

  private boolean isUnknown(String token) {
    return token.startsWith(CONFIGURED_PREFIX)
        && Stream.concat(
                configuration.people().members().values().stream()
                    .flatMap(member -> member.tokens().stream()),
                configuration.api().clients().values().stream()
                    .flatMap(client -> client.tokens().stream()))
            .noneMatch(known -> known.hash().equals(Json.digestOfText(token)));
  }
}
