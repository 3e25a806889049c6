package dev.tasuki.starter.schedule;

import dev.tasuki.protocol.journal.JournalEntry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What the journal says about schedules, by their ids.
 *
 * @param existing those that have not been deleted, whether Temporal still has them or not
 * @param notes of those whose last word is a pause
 * @param resumed those whose last word is a resume
 */
record RecordedPauses(Set<String> existing, Map<String, String> notes, Set<String> resumed) {
  static final RecordedPauses NONE = of(List.of());

  static final String KIND = "schedule";
  static final String CREATE = "create";
  static final String PAUSE = "pause";
  static final String RESUME = "resume";
  static final String DELETE = "delete";

  /** Takes the entries with these four texts, the oldest first. */
  static RecordedPauses of(List<JournalEntry> entries) {
    Set<String> existing = new HashSet<>();
    Map<String, String> notes = new HashMap<>();
    Set<String> resumed = new HashSet<>();
    for (JournalEntry entry : entries) {
      String id = String.valueOf(entry.details().get("schedule"));
      existing.add(id);
      if (entry.text().equals(PAUSE)) {
        notes.put(id, note(entry));
        resumed.remove(id);
      } else if (entry.text().equals(RESUME)) {
        notes.remove(id);
        resumed.add(id);
      } else if (entry.text().equals(DELETE)) {
        // A paused schedule is deleted only after its pause has passed to another.
        existing.remove(id);
        notes.remove(id);
        resumed.remove(id);
      }
    }
    return new RecordedPauses(existing, notes, resumed);
  }

  /** A member gives a reason, and a starter records the whole note of a pause that it finds. */
  static String note(JournalEntry entry) {
    Map<String, Object> details = entry.details();
    return details.getOrDefault("note", entry.person() + ": " + details.get("reason")).toString();
  }

  Optional<String> noteOf(String id) {
    return Optional.ofNullable(notes.get(id));
  }
}
