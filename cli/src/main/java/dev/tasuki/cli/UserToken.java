package dev.tasuki.cli;

import dev.tasuki.configuration.outbound.Hosts;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;

/** Finds the token that a command sends to the starter. */
public final class UserToken {
  private static final String VARIABLE = "TASUKI_TOKEN";

  private final Terminal terminal;
  private final Optional<Path> file;

  /**
   * The token of the named file, or else of the environment, or else of the default file.
   *
   * @param settings the tasuki.yml that the command works with
   */
  public UserToken(Terminal terminal, Optional<Path> named, Optional<Path> settings, URI server) {
    this.terminal = terminal;
    this.file =
        named.isEmpty() && terminal.variable(VARIABLE).isPresent()
            ? Optional.empty()
            : Optional.of(named.orElseGet(() -> defaultFile(terminal, settings, server)));
  }

  /** Where {@code tasuki init} puts the token if the user's own file is another installation's. */
  public static Path beside(Path settings) {
    return settings.toAbsolutePath().resolveSibling("secrets/credentials");
  }

  /** An installation's folder has no say in what is sent to a server on another machine. */
  static Path defaultFile(Terminal terminal, Optional<Path> settings, URI server) {
    return settings
        .filter(_ -> Hosts.isLoopback(server.getHost()))
        .map(UserToken::beside)
        .filter(Files::exists)
        .orElseGet(terminal::credentialsFile);
  }

  /** The variable or the file. */
  public String source() {
    return file.map(Path::toString).orElse(VARIABLE);
  }

  public boolean exists() {
    return file.map(Files::exists).orElse(true);
  }

  /** What to do if the starter does not accept it. */
  public Text advice() {
    return Text.of("cli.token.source", source());
  }

  public String read() {
    return file.map(this::fromFile)
        .orElseGet(() -> terminal.variable(VARIABLE).orElseThrow().strip());
  }

  private String fromFile(Path path) {
    try {
      if (path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
        for (PosixFilePermission permission : Files.getPosixFilePermissions(path)) {
          if (!permission.name().startsWith("OWNER_")) {
            throw new CliException(ExitCode.NO, text("cli.token.open", path));
          }
        }
      }
      String token = Files.readString(path).strip();
      if (token.isEmpty() || token.lines().count() != 1) {
        throw new CliException(ExitCode.NO, text("cli.token.shape", path));
      }
      return token;
    } catch (IOException e) {
      throw new CliException(ExitCode.NO, text("cli.token.unreadable", path), e);
    }
  }

  private String text(String key, Path path) {
    return Text.of(key, path).in(terminal.language());
  }
}
