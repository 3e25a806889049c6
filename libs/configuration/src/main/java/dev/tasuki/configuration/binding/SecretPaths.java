package dev.tasuki.configuration.binding;

import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.problem.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the file of a {@code file:} reference, wherever the installation has been moved. */
final class SecretPaths {
  private static final String FILE = "file:";

  private SecretPaths() {}

  /** Returns the reference with an absolute path. A reference to a variable stays as it is. */
  static Optional<SecretReference> resolve(Scalar reference, Binder in) {
    if (!reference.text().startsWith(FILE)) {
      return Optional.of(new SecretReference(reference.text()));
    }
    Path file;
    try {
      file = in.folder().resolve(reference.text().substring(FILE.length()));
    } catch (InvalidPathException e) {
      return in.isNo(reference, Text.of("noun.path"), Text.of("write.path"));
    }
    Path beside = in.folder().resolve("secrets/" + file.getFileName());
    if (!hasMoved(file, beside)) {
      return Optional.of(new SecretReference(FILE + file));
    }
    in.yaml()
        .problems()
        .add(
            Problem.warning(
                    RunbookError.CONFIGURATION_INVALID,
                    reference.place(),
                    Text.of("secret.moved", file, beside))
                .withHint(Text.of("secret.moved.hint", FILE + in.folder().relativize(beside))));
    return Optional.of(new SecretReference(FILE + beside));
  }

  /**
   * Release 0.4.0 wrote absolute paths into the folder "secrets" that init had made, which is
   * recognized by its public key. The whole old folder must be gone, because a single file may have
   * been deleted to revoke it.
   */
  private static boolean hasMoved(Path written, Path beside) {
    Path folder = written.resolveSibling("");
    return folder.endsWith("secrets")
        && !Files.isDirectory(folder)
        && Files.exists(beside.resolveSibling("starter.pub"))
        && Files.exists(beside);
  }
}
