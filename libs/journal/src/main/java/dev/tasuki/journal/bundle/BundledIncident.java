package dev.tasuki.journal.bundle;

import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.journal.chain.IncidentTrail;
import dev.tasuki.journal.chain.StoredEntry;
import dev.tasuki.protocol.journal.JournalEntry;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The incident in a bundle. */
record BundledIncident(String id, List<StoredEntry> entries) {
  private Stream<JournalEntry> own() {
    return entries.stream().map(StoredEntry::entry).filter(entry -> IncidentTrail.isOf(id, entry));
  }

  /** The outermost runs that its log names. */
  List<String> runs() {
    return own().flatMap(entry -> IncidentTrail.joined(entry).stream()).distinct().toList();
  }

  /**
   * Whether its log has no gap and reaches the closing, and each run is there from start to end.
   */
  boolean whole() {
    Set<String> numbers =
        own()
            .flatMap(entry -> IncidentTrail.logged(entry, "number").stream())
            .collect(Collectors.toSet());
    return IntStream.rangeClosed(1, numbers.size())
            .mapToObj(Integer::toString)
            .allMatch(numbers::contains)
        && own()
            .flatMap(entry -> IncidentTrail.logged(entry, "kind").stream())
            .anyMatch(IncidentEntry.Kind.CLOSED.word()::equals)
        && runs().stream()
            .map(run -> BundledRun.among(run, entries))
            .allMatch(same -> !same.isEmpty() && same.stream().allMatch(BundledRun::whole));
  }
}
