package dev.tasuki.protocol.failover;

import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.Map;

/**
 * The entries by which the journals of two sides fit together. The new side writes one when it
 * takes over, and the old side writes one with the same version once it has stopped.
 */
public final class FailoverEntries {
  public static final String KIND = "failover";
  public static final String VERSION = "version";
  public static final String ACTIVE = "active";

  private FailoverEntries() {}

  /** Its time is that of the failover. */
  public static JournalEntry tookOver(long version, String cluster, Instant at) {
    return entry(Text.of("failover.took-over", cluster, Long.toString(version)), version, true, at);
  }

  public static JournalEntry standsBy(long version, String cluster, Instant now) {
    return entry(
        Text.of("failover.stands-by", cluster, Long.toString(version)), version, false, now);
  }

  private static JournalEntry entry(Text text, long version, boolean active, Instant at) {
    return JournalEntry.of(KIND, at, "", text.english(), Map.of(VERSION, version, ACTIVE, active))
        .once(version + " " + active);
  }
}
