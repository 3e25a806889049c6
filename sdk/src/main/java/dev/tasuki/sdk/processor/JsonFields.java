package dev.tasuki.sdk.processor;

import dev.tasuki.sdk.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An object of a contract file, which keeps its order and leaves out empty and false values. */
final class JsonFields {
  private static final Set<Object> LEFT_OUT = Set.of("", false, List.of(), Optional.empty());

  private final Map<String, Object> fields = new LinkedHashMap<>();

  JsonFields put(String key, Object value) {
    return LEFT_OUT.contains(value) ? this : putAlways(key, value);
  }

  JsonFields putAlways(String key, Object value) {
    fields.put(key, value);
    return this;
  }

  Json json() {
    return Json.of(fields);
  }
}
