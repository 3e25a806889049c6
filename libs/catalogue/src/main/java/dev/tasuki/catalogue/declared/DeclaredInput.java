package dev.tasuki.catalogue.declared;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The inputs of a declared action.
 *
 * @param values checked JSON values with their defaults; durations and instants are ISO-8601 text
 */
public record DeclaredInput(@JsonValue SortedMap<String, Object> values) {
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public DeclaredInput {
    values = Collections.unmodifiableSortedMap(new TreeMap<>(values));
  }
}
