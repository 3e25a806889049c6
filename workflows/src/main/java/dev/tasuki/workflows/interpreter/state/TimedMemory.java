package dev.tasuki.workflows.interpreter.state;

import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The time of the changes under a gate with {@code for}. It exists from the gate's first request.
 */
@JsonFields
public final class TimedMemory {
  private String gate = "";
  private Duration length = Duration.ZERO;
  private Duration longest = Duration.ZERO;
  private Optional<Instant> since = Optional.empty();
  private Duration added = Duration.ZERO;
  private int extensions;
  private boolean up;
  private Optional<Text> endedEarly = Optional.empty();
  private boolean onlyWaits;
  private boolean cutShort;

  /** By the path of each change: after how many of its attempts its values were read. */
  private final SortedMap<String, Integer> read = new TreeMap<>();

  /** By the path of each undo step: how often the read of its values has failed in a row. */
  private final SortedMap<String, Integer> failedReads = new TreeMap<>();

  /** The undo steps that may run without a comparison. */
  private final SortedSet<String> unchecked = new TreeSet<>();

  static TimedMemory of(String gate, Duration length, Duration longest) {
    TimedMemory timed = new TimedMemory();
    timed.gate = gate;
    timed.length = length;
    timed.longest = longest;
    return timed;
  }

  /** The path of the gate's step. */
  public String gate() {
    return gate;
  }

  public Duration length() {
    return length;
  }

  public Duration longest() {
    return longest;
  }

  /** Whether the clock has started, and the time is not up. */
  public boolean runs() {
    return since.isPresent() && !up;
  }

  public boolean isUp() {
    return up;
  }

  public Instant until() {
    return since.orElseThrow().plus(length).plus(added);
  }

  public Instant latest() {
    return since.orElseThrow().plus(longest);
  }

  public int revision() {
    return extensions + 1;
  }

  /** Who has ended it before its time, and why. */
  public Optional<Text> endedEarly() {
    return endedEarly;
  }

  /** Whether the run has nothing left to do until the time is up. */
  public boolean onlyWaits() {
    return onlyWaits && runs();
  }

  /** Whether the end of the time has stopped steps of the body. */
  public boolean hasCutShort() {
    return cutShort;
  }

  public void start(Instant now) {
    since = Optional.of(now);
  }

  /** What seemed to be a change was none, so the next one gets the whole time. */
  public void restart() {
    since = Optional.empty();
    added = Duration.ZERO;
    extensions++;
  }

  public void extend(Duration by) {
    added = added.plus(by);
    extensions++;
  }

  public void waitOnly(boolean nothingElse) {
    onlyWaits = nothingElse;
  }

  public void end(Optional<Text> early) {
    up = true;
    endedEarly = early;
  }

  /** Returns how many reads have failed now. */
  public int failRead(String undo) {
    return failedReads.merge(undo, 1, Integer::sum);
  }

  public void readAnew(String undo) {
    failedReads.remove(undo);
    unchecked.remove(undo);
  }

  public void allowUnchecked(String undo) {
    unchecked.add(undo);
  }

  public boolean allowsUnchecked(String undo) {
    return unchecked.contains(undo);
  }

  public void cutShort() {
    cutShort = true;
  }

  /**
   * Notes that the values of a change are read after this attempt, and returns whether that is new.
   */
  public boolean readAfter(String change, int attempts) {
    return !Integer.valueOf(attempts).equals(read.put(change, attempts));
  }
}
