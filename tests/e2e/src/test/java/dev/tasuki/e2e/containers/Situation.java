package dev.tasuki.e2e.containers;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.io.Resources;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** An entry of {@code situations.yaml}, which explains the fields, or of {@code nodes.yaml}. */
record Situation(String name, JsonNode entry) {
  private static final Set<String> FIELDS =
      Set.of("sample", "alone", "steps", "findings", "fixes", "afterwards");
  private static final Set<String> FIELDS_OF_A_RUN =
      Set.of("runbook", "with", "ends", "says", "never", "stops");

  Situation {
    requireOnly(FIELDS, entry, name);
    for (String runs : List.of("findings", "fixes")) {
      entry.path(runs).forEach(run -> requireOnly(FIELDS_OF_A_RUN, run, name));
    }
  }

  static List<Situation> all() {
    return Stream.of("situations", "nodes")
        .flatMap(name -> file(name).propertyStream())
        .map(entry -> new Situation(entry.getKey(), entry.getValue()))
        .toList();
  }

  static Situation named(String name) {
    return all().stream()
        .filter(one -> one.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no " + name + " among " + all()));
  }

  /** A fresh copy of a part of {@code defaults.yaml}. */
  static JsonNode defaults(String pointer) {
    return file("defaults").requiredAt(pointer);
  }

  boolean sample() {
    return entry.path("sample").asBoolean();
  }

  boolean alone() {
    return entry.path("alone").asBoolean();
  }

  @Override
  public String toString() {
    return name;
  }

  /** A misspelt expectation would otherwise always hold. */
  private static void requireOnly(Set<String> known, JsonNode object, String name) {
    for (var field : object.properties()) {
      if (!known.contains(field.getKey())) {
        throw new IllegalArgumentException(name + ": " + field.getKey() + " is none of " + known);
      }
    }
  }

  private static JsonNode file(String name) {
    try {
      String text =
          Resources.toString(
              Resources.getResource("situations/" + name + ".yaml"), StandardCharsets.UTF_8);
      return Json.mapper()
          .valueToTree(new Load(LoadSettings.builder().build()).loadFromString(text));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
