package dev.tasuki.sandbox.controlplane;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The API server's audit log. It is polled often, so each line is parsed only once. */
final class AuditLog {
  private static final int NESTING = 100_000;

  /**
   * Allows deep nesting, because the audit log can contain any object that the API server accepts.
   */
  private static final ObjectMapper LINES =
      new ObjectMapper(
          JsonFactory.builder()
              .streamReadConstraints(
                  StreamReadConstraints.builder().maxNestingDepth(NESTING).build())
              .build());

  private final Path file;
  private final List<AuditEvent> events = new ArrayList<>();
  private long parsedBytes;

  AuditLog(Path file) {
    this.file = file;
  }

  /** The events of all complete lines. */
  synchronized List<AuditEvent> events() {
    if (Files.exists(file)) {
      try (InputStream log = Files.newInputStream(file)) {
        log.skipNBytes(parsedBytes);
        parse(log.readAllBytes());
      } catch (IOException e) {
        throw new UncheckedIOException("cannot read " + file, e);
      }
    }
    return List.copyOf(events);
  }

  private void parse(byte[] added) throws IOException {
    int start = 0;
    for (int end = 0; end < added.length; end++) {
      if (added[end] == '\n') {
        events.add(AuditEvent.of(LINES.readTree(added, start, end - start)));
        parsedBytes += end + 1 - start;
        start = end + 1;
      }
    }
  }
}
