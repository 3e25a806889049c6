package dev.tasuki.protocol.journal;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Entries of the journal about incidents. Whoever reads the journal may be outside a restricted
 * one's group.
 */
public final class IncidentEntries {
  public static final String KIND = "incident";

  private IncidentEntries() {}

  /** An entry of a log; of a restricted incident only its digest, which proves the log later. */
  public static JournalEntry of(String incident, boolean restricted, IncidentEntry entry) {
    JournalEntry written =
        restricted
            ? withheld(entry.at(), entry)
            : JournalEntry.of(
                KIND,
                entry.at(),
                entry.by(),
                incident + " " + IncidentWords.entry(entry, List.of(), Locale.ENGLISH),
                Map.of(KIND, incident, "entry", entry));
    return written.once(incident + " " + Json.digest(entry));
  }

  /** The id that the text of such an entry begins with; another word for a restricted incident. */
  public static String incidentOf(String text) {
    return text.split(" ", 2)[0];
  }

  /** What a starter has signed for a person, and is about to send. */
  public static JournalEntry sent(
      Signed<?> signed, Person person, Instant at, String text, boolean restricted, Verifier keys) {
    JournalEntry written =
        restricted
            ? withheld(at, signed)
            : JournalEntry.of(
                "request", at, person.name(), text, SignedEntries.details(signed, keys));
    return written.once(signed.signature().orElse(""));
  }

  private static JournalEntry withheld(Instant at, Object what) {
    return JournalEntry.of(KIND, at, "", "restricted", Map.of("digest", Json.digest(what)));
  }
}
