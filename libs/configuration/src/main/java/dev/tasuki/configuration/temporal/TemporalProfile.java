package dev.tasuki.configuration.temporal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One profile of {@code temporal.toml}. It holds secrets, so it is never kept or shown. */
final class TemporalProfile {
  private final Path file;
  private final String name;
  private final JsonNode values;

  private TemporalProfile(Path file, String name, JsonNode values) {
    this.file = file;
    this.name = name;
    this.values = values;
  }

  /** Absent if there is no such file, or no such profile in it. */
  static Optional<TemporalProfile> read(Path file, String name) throws IOException {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    return Optional.of(new TomlMapper().readTree(Files.readString(file)).path("profile").path(name))
        .filter(JsonNode::isObject)
        .map(values -> new TemporalProfile(file, name, values));
  }

  Path file() {
    return file;
  }

  String name() {
    return name;
  }

  boolean has(String table) {
    return values.has(table);
  }

  List<String> keysOf(String table) {
    return values.path(table).properties().stream().map(Map.Entry::getKey).toList();
  }

  Optional<String> text(List<String> keys) {
    JsonNode at = values;
    for (String key : keys) {
      at = at.path(key);
    }
    return Optional.of(at.asText()).filter(text -> !text.isEmpty());
  }
}
