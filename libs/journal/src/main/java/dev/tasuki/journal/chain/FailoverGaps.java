package dev.tasuki.journal.chain;

import dev.tasuki.protocol.failover.FailoverEntries;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says where the journals of two sides do not fit together. They fit if, for each takeover in one,
 * the other says that its side has stopped, and began no change in between.
 */
public final class FailoverGaps {
  private static final int MOST_CHANGES = 20;

  private FailoverGaps() {}

  private record Mark(long version, boolean active, Instant at) {}

  /** Empty if they fit. It checks no signature. */
  public static List<Text> between(JournalStore one, JournalStore other) throws IOException {
    List<Mark> ofOne = marks(one);
    List<Mark> ofOther = marks(other);
    List<Text> gaps = new ArrayList<>();
    for (Mark takeover : ofOne) {
      gaps.addAll(before(takeover, other, ofOther));
    }
    for (Mark takeover : ofOther) {
      gaps.addAll(before(takeover, one, ofOne));
    }
    return gaps;
  }

  private static List<Text> before(Mark takeover, JournalStore old, List<Mark> ofOld)
      throws IOException {
    if (!takeover.active) {
      return List.of();
    }
    String version = Long.toString(takeover.version);
    // A side that was away until it became active again has stopped too.
    Optional<Mark> stop = ofOld.stream().filter(it -> it.version >= takeover.version).findFirst();
    List<Text> gaps = new ArrayList<>();
    if (stop.isEmpty()) {
      long last = old.lastSegment();
      gaps.add(
          last == 0
              ? Text.of("failover.gap.empty", version, takeover.at)
              : Text.of(
                  "failover.gap.end",
                  version,
                  takeover.at,
                  SegmentSkim.read(old, last).storedAt()));
    }
    Instant until = stop.map(Mark::at).orElse(Instant.MAX);
    try (Stream<JournalRow> late =
        new JournalSearch(takeover.at, until, List.of("intent"), "", "", "", "").in(old)) {
      late.limit(MOST_CHANGES)
          .forEach(row ->
              gaps.add(Text.of("failover.gap.overlap", version, row.step(), row.run(), row.at())));
    }
    return List.copyOf(gaps);
  }

  private static List<Mark> marks(JournalStore store) throws IOException {
    List<Mark> marks = new ArrayList<>();
    try (Stream<JournalRow> rows = JournalSearch.ofKinds(List.of(FailoverEntries.KIND)).in(store)) {
      for (JournalRow row : rows.toList()) {
        Map<String, Object> details = row.details(store);
        if (details.get(FailoverEntries.VERSION) instanceof Number version
            && details.get(FailoverEntries.ACTIVE) instanceof Boolean active) {
          marks.add(new Mark(version.longValue(), active, row.at()));
        }
      }
    }
    return marks;
  }
}
