package dev.tasuki.e2e.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.journal.chain.JournalNames;
import dev.tasuki.journal.chain.JournalSegment;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.chain.JournalVerification;
import dev.tasuki.journal.store.JournalFolder;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.parts.GivenAnswer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The journal that all workers of a rig write, held against what the ledger really got. */
final class MatrixJournal {
  private final SigningKeys keys = SigningKeys.make("journal");
  private final Path folder;
  private final JournalStore store;
  private final List<JournalEntry> entries = new ArrayList<>();
  private final List<String> tokensSent = new ArrayList<>();
  private final List<Ask> withoutIntent = new ArrayList<>();
  private long segments;

  MatrixJournal(Path rig) {
    folder = rig.resolve("journal");
    store = new JournalFolder(folder);
    try {
      Files.createDirectories(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String configuration() {
    return "journal: { folder: journal, signing: { id: j, key: \"env:JOURNAL_KEY\" }, verifying: [{ id: j, public: \"%s\" }] }\n"
        .formatted(keys.publicText());
  }

  SortedMap<String, String> environment() {
    return new TreeMap<>(Map.of("JOURNAL_KEY", keys.privateText()));
  }

  synchronized void takeAway() throws IOException {
    readOn();
    Files.move(folder, folder.resolveSibling("away"));
  }

  synchronized void bringBack() throws IOException {
    Files.move(folder.resolveSibling("away"), folder);
  }

  /** At the moment when a change arrives: each request needs an intent of its own. */
  synchronized void arrived(Ask change) {
    tokensSent.add(change.token());
    long intents =
        of(change.run(), "intent").stream()
            .filter(entry -> change.token().equals(entry.details().get("token")))
            .count();
    if (intents < Collections.frequency(tokensSent, change.token())) {
      withoutIntent.add(change);
    }
  }

  synchronized List<JournalEntry> of(String run, String kind) {
    readOn();
    return entries.stream()
        .filter(entry -> entry.run().equals(run) && entry.kind().equals(kind))
        .toList();
  }

  private void readOn() {
    try {
      while (Files.exists(folder.resolve(JournalNames.segment(segments + 1)))) {
        JournalSegment.read(store, ++segments)
            .entries()
            .forEach(stored -> entries.add(stored.entry()));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Of a run that has ended: all that it knows of itself is there, and every intent has its sequel.
   */
  void assertComplete(RunView end) {
    String run = end.id();
    assertThat(of(run, "start")).as("starts of %s", run).hasSize(1);
    assertThat(of(run, "end")).as("ends of %s", run).hasSize(1);
    for (GivenAnswer said : end.answers()) {
      boolean form = said.what().equals(GivenAnswer.ANSWER);
      if (!form && !said.atGate()) {
        continue;
      }
      for (String kind : form ? List.of("form", "answer") : List.of("question", "decision")) {
        assertThat(of(run, kind))
            .as("%s of %s", kind, run)
            .extracting(JournalEntry::step)
            .contains(said.path());
      }
    }
    assertThat(Stream.concat(attempts(run, "outcome"), attempts(run, "lost")))
        .as("outcomes of %s", run)
        .containsAll(attempts(run, "intent").toList());
    assertThat(of(run, "outcome"))
        .extracting(entry -> String.valueOf(entry.details().get("intent")))
        .doesNotHaveDuplicates();
  }

  private Stream<String> attempts(String run, String kind) {
    return of(run, kind).stream()
        .map(entry -> entry.details().get("token") + " " + entry.details().get("attempt"));
  }

  synchronized void assertIntact() {
    readOn();
    assertThat(withoutIntent).as("changes without their intent").isEmpty();
    assertThat(entries).extracting(JournalEntry::id).doesNotHaveDuplicates();
    try {
      if (segments > 0) {
        assertThat(JournalVerification.of(store, List.of(keys.publicText()), List.of()).flaws())
            .isEmpty();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
