package dev.tasuki.bench;

import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.store.JournalFolder;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.signature.SigningKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/** Writes a year of journal, whose entries have no details. */
public final class JournalYear {
  /** That sign it. */
  public static final SigningKeys KEYS = Stage.KEYS;

  private static final List<String> KINDS =
      List.of(
          "start",
          "question",
          "request",
          "decision",
          "intent",
          "outcome",
          "intent",
          "outcome",
          "intent",
          "outcome",
          "end");
  private static final List<String> OF_PEOPLE = List.of("start", "request", "decision");

  private JournalYear() {}

  public static String write(int runs, Path folder, Instant first) throws IOException {
    JournalStore store = new JournalFolder(Files.createDirectory(folder));
    AtomicReference<Instant> now = new AtomicReference<>(first);
    try (Journal journal = JournalCost.journal(store, now::get)) {
      for (int run = 0; run < runs; run++) {
        now.set(first.plus(Duration.ofDays(365).dividedBy(runs).multipliedBy(run)));
        String id = "runbook-%d:prod-%d:%010d".formatted(run % 31, run % 7, run);
        String person = "person-" + run % 50;
        journal.append(
            KINDS.stream()
                .map(kind ->
                    JournalEntry.of(
                            kind,
                            now.get(),
                            OF_PEOPLE.contains(kind) ? person : "",
                            "Drain the node ip-10-0-0-1 and replace its instance?",
                            Map.of())
                        .about(id, "replace"))
                .toList());
      }
    }
    return "%d entries in %d segments".formatted(runs * KINDS.size(), store.lastSegment());
  }
}
