package dev.tasuki.sandbox.alert;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.runbook.testing.RunbookTestAlert;
import dev.tasuki.values.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Writes the JSON of one alert by pointers. The first value at a place counts. */
final class PostWriter {
  final RunbookTestAlert alert;
  final Instant since;
  private final ObjectNode body = Json.mapper().createObjectNode();

  PostWriter(RunbookTestAlert alert, Instant since) {
    this.alert = alert;
    this.since = since;
  }

  PostWriter put(String pointer, Object value) {
    JsonPointer place = JsonPointer.compile(pointer);
    if (!value.equals("")) {
      body.withObject(place.head())
          .putIfAbsent(place.last().getMatchingProperty(), Json.mapper().valueToTree(value));
    }
    return this;
  }

  PostWriter label(String pointer, String name) {
    return put(pointer, labels().getOrDefault(name, ""));
  }

  /** With its severity and place. */
  SortedMap<String, String> labels() {
    SortedMap<String, String> labels =
        new TreeMap<>(
            Map.of(
                "severity",
                alert.severity().word(),
                "cluster",
                alert.place().cluster(),
                "account",
                alert.place().account(),
                "region",
                alert.place().region()));
    labels.values().removeIf(String::isEmpty);
    labels.putAll(alert.labels());
    return labels;
  }

  String name() {
    return alert.labels().getOrDefault("alertname", "");
  }

  String summary() {
    return alert.annotations().getOrDefault("summary", name());
  }

  String id() {
    return Json.digest(List.of(alert, since)).substring(7, 39);
  }

  String text() {
    return body.toString();
  }
}
