package dev.tasuki.journal.store;

import dev.tasuki.configuration.JournalSettings;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.chain.JournalSegment;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.chain.StoreFailures;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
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
  private final Supplier<Optional<Text>> outage;
  private final Supplier<Optional<Text>> spool;
  private final Locale language;

  private JournalCheckup(
      Supplier<Optional<Text>> outage, Supplier<Optional<Text>> spool, Locale language) {
    this.outage = outage;
    this.spool = spool;
    this.language = language;
  }

  /** Of a running process. */
  public static Checkup of(Journal journal) {
    return new JournalCheckup(
        () -> journal.outage().map(why -> Text.of("journal.unwritable", why)),
        journal::spoolProblem,
        Locale.ENGLISH);
  }

  /** For the doctor, who tries the key and reads the last segment, and writes nothing. */
  public static Checkup of(JournalSettings settings, Secrets secrets, Locale language) {
    return new JournalCheckup(() -> read(settings, secrets), Optional::empty, language);
  }

  private static Optional<Text> read(JournalSettings settings, Secrets secrets) {
    try (JournalStore store = Journals.store(settings.location(), secrets)) {
      var _ = Journals.key(settings, secrets);
      long last = store.lastSegment();
      List<Text> flaws =
          last == 0
              ? List.of()
              : JournalSegment.read(store, last)
                  .signed()
                  .flaws(Optional.empty(), settings.verifying().values());
      return flaws.stream().findFirst().or(() -> withoutSpool(settings));
    } catch (IOException e) {
      return Optional.of(Text.of("journal.unread", StoreFailures.text(e)));
    } catch (RunbookException e) {
      return Optional.of(CauseText.message(e));
    }
  }

  private static Optional<Text> withoutSpool(JournalSettings settings) {
    return settings
            .spool()
            .filter(
                spool -> Files.isWritable(Files.exists(spool) ? spool : spool.resolveSibling("")))
            .isPresent()
        ? Optional.empty()
        : Optional.of(Text.of("journal.spool"));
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
        .map(why -> Text.of("journal.spool-unusable", why))
        .map(why -> List.of(store, degraded(PART + ".spool", why)))
        .orElse(List.of(store));
  }

  private Diagnosis degraded(String part, Text why) {
    return Diagnosis.degraded(
        part, why.in(language), Text.of("journal.unhealthy.hint").in(language));
  }
}
