package dev.tasuki.configuration.secret;

import java.nio.file.Path;

/**
 * Where a secret is, never what it is: {@code env:NAME} or {@code file:/path}.
 *
 * @param text as written, but with a relative path resolved
 */
public record SecretReference(String text) {
  /**
   * Returns what to write for a file in tasuki.yml. The path of a file within the folder of the
   * settings is relative, so that the folder can be moved.
   */
  public static String writtenIn(Path settings, Path file) {
    Path folder = settings.toAbsolutePath().normalize().resolveSibling("");
    return "file:" + (file.startsWith(folder) ? folder.relativize(file) : file);
  }
}
