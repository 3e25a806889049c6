package dev.tasuki.cli.install;

import dev.tasuki.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Replaces a tasuki.yml as a whole, and only by a text without errors. */
record SettingsFile(Path file, Terminal terminal) {
  void write(String text) throws IOException {
    Path real = Files.exists(file) ? file.toRealPath() : file;
    Path copy = real.resolveSibling(real.getFileName() + ".new");
    try {
      if (Files.exists(real)) {
        Files.copy(
            real, copy, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
      }
      Files.writeString(copy, text);
      var _ = terminal.configuration(copy);
      Files.move(copy, real, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(copy);
    }
  }
}
