package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.google.common.collect.Maps;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The calls, timers and child runs that are under way, by id. */
@JsonInclude(JsonInclude.Include.NON_ABSENT)
@JsonFields
public final class PendingCalls {
  private final SortedMap<String, Pending> pending = new TreeMap<>();
  private int sequence;

  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  private final SortedSet<String> children = new TreeSet<>();

  /** Only a timer has {@code due} and {@code summary}. */
  public record Pending(
      String path, Purpose purpose, String subject, Optional<Instant> due, String summary) {}

  public SortedMap<String, Pending> byId() {
    return Collections.unmodifiableSortedMap(pending);
  }

  public Optional<Pending> find(String id) {
    return Optional.ofNullable(pending.get(id));
  }

  public Stream<Pending> stream() {
    return pending.values().stream();
  }

  public List<String> ids(Predicate<Pending> wanted) {
    return List.copyOf(Maps.filterValues(pending, wanted::test).keySet());
  }

  public boolean has(Purpose purpose) {
    return stream().anyMatch(it -> it.purpose() == purpose);
  }

  /** See {@link Purpose#works}. */
  public boolean works() {
    return stream().anyMatch(it -> it.purpose().works());
  }

  /** The workflow ids of all children that the run has started, including those that have ended. */
  public Stream<String> children() {
    return children.stream();
  }

  /** The number with which the next id will end. */
  public int nextNumber() {
    return sequence + 1;
  }

  /** Returns the new id. */
  public String add(Pending call) {
    if (call.purpose() == Purpose.CHILD) {
      children.add(call.subject());
    }
    sequence++;
    String purpose = Json.write(call.purpose()).replace("\"", "");
    String id = (call.path().isEmpty() ? "run" : call.path()) + ":" + purpose + ":" + sequence;
    pending.put(id, call);
    return id;
  }

  public Optional<Pending> remove(String id) {
    return Optional.ofNullable(pending.remove(id));
  }
}
