package dev.tasuki.runs.pause;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A failover of Tasuki's own namespace. Everything is paused until a member has confirmed it.
 *
 * @param version Temporal's failover version, which rises with each failover
 * @param cluster the Temporal cluster that became active
 */
public record Failover(long version, String cluster, Instant at, Fencing fencing) {
  private static final String PREFIX = "failover ";

  /** What stops the workers of the side that was active before. */
  public enum Fencing {
    /** There is no witness, so the member who confirms has to stop them. */
    @JsonProperty("by-hand")
    BY_HAND,
    /** The witness has the new version, but they may not have read it yet. */
    @JsonProperty("waiting")
    WAITING,
    @JsonProperty("done")
    DONE;

    /** What a member has to do before confirming. */
    Text advice() {
      return Text.of(this == BY_HAND ? "failover.stop-and-check" : "failover.check");
    }
  }

  /** Names a failover in its pause, and in the reset that runs see. */
  public static String name(long version) {
    return PREFIX + version;
  }

  public String name() {
    return name(version);
  }

  /** Whether what the old side did last may still matter. */
  public boolean isRecent(Instant now) {
    return at.plus(Duration.ofDays(1)).isAfter(now);
  }

  /** The version in the name of a pause or a reset; empty if that is about no failover. */
  public static Optional<Long> versionIn(String name) {
    int at = name.indexOf(PREFIX);
    String digits = at < 0 ? "" : name.substring(at + PREFIX.length());
    return digits.matches("[0-9]{1,18}") ? Optional.of(Long.valueOf(digits)) : Optional.empty();
  }
}
