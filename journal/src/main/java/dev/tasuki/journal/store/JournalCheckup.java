package dev.tasuki.journal.store;

import dev.tasuki.configuration.JournalSettings;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.chain.JournalSegment;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.chain.StoreFailures;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.values.message.Sentences;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Whether the journal can be used. A problem leaves a process ready, so that users can still pause
 * and look.
 */
public final class JournalCheckup implements Checkup {
  private static final String PART = "journal";
  private final Supplier<Optional<String>> outage;
  private final Supplier<Optional<String>> spool;
  private final Locale language;

  private JournalCheckup(
      Supplier<Optional<String>> outage, Supplier<Optional<String>> spool, Locale language) {
    this.outage = outage;
    this.spool = spool;
    this.language = language;
  }

  /** Of a running process. */
  public static Checkup of(Journal journal) {
    return new JournalCheckup(
        () -> journal.outage().map("the journal cannot be written: %s"::formatted),
        journal::spoolProblem,
        Locale.ENGLISH);
  }

  /** For the doctor, who tries the key and reads the last segment, and writes nothing. */
  public static Checkup of(JournalSettings settings, Secrets secrets, Locale language) {
    return new JournalCheckup(() -> read(settings, secrets), Optional::empty, language);
  }

  private static Optional<String> read(JournalSettings settings, Secrets secrets) {
    try (JournalStore store = Journals.store(settings.location(), secrets)) {
      var _ = Journals.key(settings, secrets);
      long last = store.lastSegment();
      List<String> flaws =
          last == 0
              ? List.of()
              : JournalSegment.read(store, last)
                  .signed()
                  .flaws(Optional.empty(), settings.verifying().values());
      return flaws.stream().findFirst().or(() -> withoutSpool(settings));
    } catch (IOException e) {
      return Optional.of("the journal cannot be read: " + StoreFailures.text(e));
    } catch (RunbookException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private static Optional<String> withoutSpool(JournalSettings settings) {
    return settings
            .spool()
            .filter(
                spool -> Files.isWritable(Files.exists(spool) ? spool : spool.resolveSibling("")))
            .isPresent()
        ? Optional.empty()
        : Optional.of(Text.of("journal.spool").english());
  }

  @Override
  public String part() {
    return PART;
  }

  @Override
  public List<Diagnosis> look() {
    Diagnosis store =
        outage
            .get()
            .map(why -> degraded(PART, why))
            .orElseGet(() -> Diagnosis.good(PART, Text.of("journal.healthy").in(language)));
    return spool
        .get()
        .map(
            "the spool cannot be used, so entries wait in memory and a restart loses them: %s"
                ::formatted)
        .map(why -> List.of(store, degraded(PART + ".spool", why)))
        .orElse(List.of(store));
  }

  private Diagnosis degraded(String part, String why) {
    return Diagnosis.degraded(
        part, Sentences.in(why, language), Text.of("journal.unhealthy.hint").in(language));
  }
}
