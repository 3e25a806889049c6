package dev.tasuki.configuration.temporal;

import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Where a certificate, a key or the value of a header is. It is read anew at each use. */
public sealed interface ValueSource {
  /**
   * What is there now.
   *
   * @throws RunbookException {@code SECRET_UNRESOLVED}
   */
  String read(Secrets secrets);

  /** For a message; never a secret. */
  String where();

  /** A header's value that stands in {@code tasuki.yml}. */
  record Written(String text) implements ValueSource {
    @Override
    public String read(Secrets secrets) {
      return text;
    }

    @Override
    public String where() {
      return "tasuki.yml";
    }
  }

  /** {@code env:NAME} or {@code file:/path}. */
  record Secret(SecretReference reference) implements ValueSource {
    static Secret variable(String name) {
      return new Secret(new SecretReference("env:" + name));
    }

    @Override
    public String read(Secrets secrets) {
      return secrets.find(reference);
    }

    @Override
    public String where() {
      return reference.text();
    }
  }

  /** A certificate, or a file that the {@code temporal} command reads whatever its mode. */
  record InFile(Path file) implements ValueSource {
    @Override
    public String read(Secrets secrets) {
      try {
        return Files.readString(file, StandardCharsets.ISO_8859_1);
      } catch (IOException e) {
        throw unreadable(this, e);
      }
    }

    @Override
    public String where() {
      return file.toString();
    }
  }

  /** A value in a profile of {@code temporal.toml}. */
  record InProfile(Path file, String profile, List<String> keys) implements ValueSource {
    public InProfile {
      keys = List.copyOf(keys);
    }

    @Override
    public String read(Secrets secrets) {
      try {
        return TemporalProfile.read(file, profile)
            .flatMap(found -> found.text(keys))
            .orElseThrow(() ->
                new RunbookException(
                    RunbookError.SECRET_UNRESOLVED, Text.of("temporal.value-gone", where())));
      } catch (IOException e) {
        throw unreadable(this, e);
      }
    }

    @Override
    public String where() {
      return "%s[%s].%s".formatted(file, profile, String.join(".", keys));
    }
  }

  /** Without the cause, since a parser's exception quotes the file. */
  private static RunbookException unreadable(ValueSource source, IOException cause) {
    return new RunbookException(
        RunbookError.SECRET_UNRESOLVED,
        Text.of("temporal.unreadable", source.where(), CauseText.of(cause)));
  }
}
