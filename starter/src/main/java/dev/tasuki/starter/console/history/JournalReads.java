package dev.tasuki.starter.console.history;

import dev.tasuki.configuration.JournalSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.journal.bundle.EvidenceBundle;
import dev.tasuki.journal.chain.JournalRow;
import dev.tasuki.journal.chain.JournalSearch;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.chain.SignedHead;
import dev.tasuki.journal.store.Journals;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.listing.RunFilter;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import jakarta.inject.Singleton;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The journal, as far as a member may view the runs that it is about. */
@Singleton
final class JournalReads {
  private static final List<String> OF_MEMBERS =
      List.of("start", "decision", "break-glass", "command", "answer", "review");
  private static final int SHOWN = 30;
  private static final int LOOKED_AT = 300;

  private final TasukiConfiguration configuration;
  private final Secrets secrets;
  private final PayloadStores payloads;
  private final Journal journal;
  private final Runs runs;

  private interface Read<T> {
    T from(JournalStore store) throws IOException;
  }

  JournalReads(
      TasukiConfiguration configuration,
      Secrets secrets,
      PayloadStores payloads,
      Journal journal,
      Runs runs) {
    this.configuration = configuration;
    this.secrets = secrets;
    this.payloads = payloads;
    this.journal = journal;
    this.runs = runs;
  }

  /** The last things that members did to runs, the newest first. */
  List<JournalRow> activity(Person reader, RunFilter filter, Predicate<String> wantedRun) {
    JournalSearch search =
        new JournalSearch(
            filter.since().orElse(Instant.EPOCH),
            filter.until().orElse(Instant.MAX),
            OF_MEMBERS,
            filter.person().orElse(""),
            filter.target().orElse(""),
            "",
            "");
    Deque<JournalRow> newest =
        read(store -> {
          Deque<JournalRow> last = new ArrayDeque<>();
          search
              .in(store)
              // Alerts, schedules and clients have a colon in their names.
              .filter(row ->
                  !row.run().isEmpty() && !row.person().contains(":") && wantedRun.test(row.run()))
              .forEachOrdered(row -> {
                last.addFirst(row);
                if (last.size() > LOOKED_AT) {
                  last.removeLast();
                }
              });
          return last;
        });
    Map<String, Boolean> visible = new HashMap<>();
    return newest.stream()
        .filter(row -> visible.computeIfAbsent(row.run(), run -> runs.mayView(reader, run)))
        .limit(SHOWN)
        .toList();
  }

  /** What {@code tasuki evidence export} writes. The run need not be in Temporal any more. */
  byte[] ofRun(Visit visit, String run) {
    if (!runs.mayView(visit.person(), run)) {
      throw new RunbookException(
          RunbookError.RUN_UNKNOWN, Text.of("journal.run", JournalEntry.line(run)));
    }
    return given(visit, read(store -> EvidenceBundle.of(run, store, payloads.files())));
  }

  /** The same of an incident that the reader may view. */
  byte[] ofIncident(Visit visit, IncidentView incident) {
    return given(
        visit, read(store -> EvidenceBundle.ofIncident(incident.id(), store, payloads.files())));
  }

  /**
   * Exports the whole bundle or nothing, since a partial bundle proves nothing. The journal records
   * the reader, as it does for the codec.
   */
  private byte[] given(Visit visit, EvidenceBundle bundle) {
    List<String> inside = bundle.runs();
    if (!inside.stream().allMatch(run -> runs.mayView(visit.person(), run))) {
      throw new RunbookException(RunbookError.NOT_ALLOWED, Text.of("console.hidden-evidence"));
    }
    for (String run : inside.stream().map(SignedHead::rootOf).distinct().toList()) {
      journal.append(
          JournalEntry.of(
                  "codec", visit.words().now(), visit.person().name(), "evidence export", Map.of())
              .about(run, ""));
    }
    ByteArrayOutputStream zip = new ByteArrayOutputStream();
    try {
      bundle.write(zip);
    } catch (IOException e) {
      throw new UncheckedIOException("memory cannot fail to be written", e);
    }
    return zip.toByteArray();
  }

  private <T> T read(Read<T> read) {
    JournalSettings settings =
        configuration
            .journal()
            .orElseThrow(() ->
                new RunbookException(RunbookError.USAGE_WRONG, Text.of("console.no-journal")));
    try (JournalStore store = Journals.store(settings.location(), secrets)) {
      return read.from(store);
    } catch (IOException | UncheckedIOException e) {
      throw new RunbookException(
          RunbookError.JOURNAL_UNREACHABLE, Text.of("console.journal-away", CauseText.of(e)), e);
    }
  }
}
