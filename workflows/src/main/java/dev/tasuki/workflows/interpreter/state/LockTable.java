package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The locks that a run holds or has asked for, and the cleanups that wait for one. */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonFields
public final class LockTable {
  private final SortedMap<String, LockMemory> locks = new TreeMap<>();

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  private final SortedSet<String> cleanupsAtLocks = new TreeSet<>();

  public SortedMap<String, LockMemory> byKey() {
    return Collections.unmodifiableSortedMap(locks);
  }

  /** Records a new request, and returns the lost lock that it replaces. */
  public Optional<LockMemory> ask(String key, LockMemory request) {
    return Optional.ofNullable(locks.put(key, request));
  }

  public Optional<LockMemory> release(String key) {
    return Optional.ofNullable(locks.remove(key));
  }

  /** The paths of the undo and {@code finally} steps that wait for a lock. */
  public Stream<String> waitingCleanups() {
    return cleanupsAtLocks.stream();
  }

  public void delayCleanup(String path) {
    cleanupsAtLocks.add(path);
  }

  public void admitCleanup(String path) {
    cleanupsAtLocks.remove(path);
  }
}
