package dev.tasuki.catalogue.aws.operation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/** Reads the files beside this class. */
final class OperationFiles {
  private OperationFiles() {}

  /** Unpacked, if it is compressed; empty if there is no such file. */
  static Optional<String> text(String file) {
    try (InputStream stored = OperationFiles.class.getResourceAsStream(file)) {
      if (stored == null) {
        return Optional.empty();
      }
      try (InputStream in = file.endsWith(".gz") ? new GZIPInputStream(stored, 8192) : stored) {
        return Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
