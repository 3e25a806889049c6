package dev.tasuki.configuration.binding;

import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the file of a {@code file:} reference, which may be relative to tasuki.yml. */
final class SecretPaths {
  private static final String FILE = "file:";

  private SecretPaths() {}

  /** Returns the reference with an absolute path. A reference to a variable stays as it is. */
  static Optional<SecretReference> resolve(Scalar reference, Binder in) {
    if (!reference.text().startsWith(FILE)) {
      return Optional.of(new SecretReference(reference.text()));
    }
    try {
      Path file = in.folder().resolve(reference.text().substring(FILE.length()));
      return Optional.of(new SecretReference(FILE + file));
    } catch (InvalidPathException e) {
      return in.isNo(reference, Text.of("noun.path"), Text.of("write.path"));
    }
  }
}
