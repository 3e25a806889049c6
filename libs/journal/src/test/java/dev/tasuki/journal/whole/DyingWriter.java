package dev.tasuki.journal.whole;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.Journals;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.TreeMap;

/** A process that reports three things, and then waits to be killed. */
final class DyingWriter {
  private DyingWriter() {}

  public static void main(String[] arguments) throws IOException {
    Journal journal =
        Journals.open(
            "starter",
            ConfigurationReader.read(Path.of(arguments[0]), new TreeMap<>())
                .configuration()
                .orElseThrow(),
            Secrets.of(Map.of()),
            InstantSource.system());
    var _ = journal.report(JournalEntry.of("refusal", Instant.now(), "jiro", "花子", Map.of()));
    journal.keep(JournalEntry.of("session", Instant.now(), "hanako", "login", Map.of()));
    journal.keep(JournalEntry.of("command", Instant.now(), "hanako", "pause", Map.of()));
    var _ = System.in.read();
  }
}
