package dev.tasuki.starter.codec;

import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.starter.audit.Audit;
import dev.tasuki.starter.run.RunViewers;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.history.HistoryProtection;
import io.temporal.api.common.v1.Payload;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/** Decodes the values of histories for users who may view their runs, and journals the access. */
@Singleton
public final class HistoryReaders {
  /** A small request can name many large values; those beyond this stay as they are. */
  private static final long ANSWER_BYTES = 8L * 1024 * 1024;

  private final HistoryProtection protection;
  private final Runs runs;
  private final RunViewers viewers;
  private final Journal journal;
  private final Audit audit;
  private final Clock clock;

  HistoryReaders(
      HistoryProtection protection,
      Runs runs,
      RunViewers viewers,
      Journal journal,
      Audit audit,
      Clock clock) {
    this.protection = protection;
    this.runs = runs;
    this.viewers = viewers;
    this.journal = journal;
    this.audit = audit;
    this.clock = clock;
  }

  /**
   * The decoder for one response. A history also holds values of other workflows, so what may not
   * be seen comes back as it was.
   */
  public UnaryOperator<Payload> of(Person person) {
    Map<String, Boolean> admitted = new TreeMap<>();
    AtomicLong bytes = new AtomicLong();
    return value -> {
      Optional<HistoryProtection.Hidden> hidden =
          bytes.get() < ANSWER_BYTES ? protection.hidden(value) : Optional.empty();
      if (hidden.isEmpty()
          || !admitted.computeIfAbsent(hidden.get().workflow(), run -> admit(person, run))) {
        return value;
      }
      Payload open = hidden.get().open().get();
      bytes.addAndGet(open.getSerializedSize());
      return viewers.mayRead(person, hidden.get().workflow(), open.getData().toStringUtf8())
          ? open
          : value;
    };
  }

  /** One page of the Web UI makes many requests: the journal gets one entry a minute. */
  private boolean admit(Person person, String run) {
    if (run.isEmpty() || !runs.mayView(person, run)) {
      audit.refused(
          "codec",
          person.name(),
          run,
          new RunbookException(
              RunbookError.NOT_ALLOWED, Text.of("codec.not-allowed", person.name())));
      return false;
    }
    Instant now = clock.instant();
    journal.append(
        JournalEntry.of("codec", now, person.name(), "decode", Map.of())
            .about(run, "")
            .once(person.name() + " " + now.truncatedTo(ChronoUnit.MINUTES)));
    return true;
  }
}
