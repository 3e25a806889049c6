package dev.tasuki.cli;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Locale;
import javax.net.ssl.SSLException;

/** The way of a command to the starter and to an OpenID provider. */
final class CommandOutbound {
  private CommandOutbound() {}

  /**
   * As {@code outbound} of the file in {@code TASUKI_CONFIG} says, else as the variables do. A
   * tasuki.yml that merely lies in the current folder does not decide who gets to see a token.
   */
  static Outbound of(Terminal terminal) {
    return new Outbound(
        ConfigurationReader.outbound(
            terminal.variable("TASUKI_CONFIG").map(Path::of), terminal.environment()),
        Secrets.of(terminal.environment())::find);
  }

  /**
   * To add to a message: the way and the cause, where a proxy or a certificate has a part in it.
   */
  static String detail(Outbound outbound, URI url, IOException failure, Locale language) {
    return outbound.proxyFor(url).isPresent() || failure instanceof SSLException
        ? " (%s: %s)".formatted(outbound.way(url).in(language), CauseText.of(failure).in(language))
        : "";
  }
}
