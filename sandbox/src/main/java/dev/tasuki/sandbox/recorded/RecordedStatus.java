package dev.tasuki.sandbox.recorded;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * A status that a real kubelet or controller wrote, such as {@code pod/crash-loop}. Given to an
 * object, it takes that object's names, and its newest time is now.
 */
public final class RecordedStatus {
  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ");
  private static final List<String> OF_THE_MACHINE =
      List.of("addresses", "allocatable", "capacity", "daemonEndpoints", "nodeInfo");

  private final String name;
  private final ObjectNode recorded;

  private RecordedStatus(String name, ObjectNode recorded) {
    this.name = name;
    this.recorded = recorded;
  }

  /** The recording in the file {@code NAME.json} beside this class. */
  public static RecordedStatus named(String name) {
    try (InputStream file = RecordedStatus.class.getResourceAsStream(name + ".json")) {
      if (file == null) {
        throw new IllegalArgumentException(
            "no status \"%s\" is recorded; tools/nodes/record-statuses lists them and records more"
                .formatted(name));
      }
      return new RecordedStatus(name, Json.mapper().readValue(file, ObjectNode.class));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The same after so many restarts, with the back-off that a kubelet has reached by then. */
  public RecordedStatus restarts(int count) {
    long seconds = Math.min(300, 10L << Math.clamp(count - 1, 0, 5));
    String pause = (seconds < 60 ? "" : seconds / 60 + "m") + seconds % 60 + "s";
    ObjectNode changed =
        texts(recorded, text -> text.replaceFirst("^back-off \\w+ ", "back-off " + pause + " "));
    ((ObjectNode) RecordedPod.subject(changed)).put("restartCount", count);
    return new RecordedStatus(name, changed);
  }

  /** The same where the program failed with another code. */
  public RecordedStatus exitCode(int code) {
    ObjectNode changed = recorded.deepCopy();
    List<JsonNode> ends = changed.findValues("terminated");
    if (code == 0 || ends.stream().noneMatch(end -> end.path("reason").asText().equals("Error"))) {
      throw new IllegalArgumentException(name + " cannot end with " + code);
    }
    ends.forEach(end -> ((ObjectNode) end).put("exitCode", code));
    return new RecordedStatus(name, changed);
  }

  /** Replaces the status of this pod, Job or node. */
  public void giveTo(ObjectNode object) {
    object.set("status", of(object));
  }

  /** The status of this pod, Job or node. */
  public ObjectNode of(JsonNode object) {
    return of(object, Instant.now());
  }

  /** The same at another time than now. */
  public ObjectNode of(JsonNode object, Instant now) {
    if (name.startsWith("pod/")) {
      return new RecordedPod(object, now).adapt(at(object, now));
    }
    ObjectNode status = at(object, now);
    for (String field : OF_THE_MACHINE) {
      if (object.path("status").has(field)) {
        status.set(field, object.path("status").get(field).deepCopy());
      }
    }
    for (JsonNode address : status.path("addresses")) {
      if (address.path("type").asText().equals("Hostname")) {
        ((ObjectNode) address).put("address", object.at("/metadata/name").asText());
      }
    }
    return status;
  }

  /**
   * Returns the recorded status as a JSON merge patch that also removes the object's other status
   * fields.
   */
  public ObjectNode patchOf(JsonNode object) {
    ObjectNode patch = of(object);
    object.path("status").forEachEntry((field, _) -> patch.putIfAbsent(field, patch.nullNode()));
    return patch;
  }

  /** With its times moved; none is earlier than the object's creation. */
  ObjectNode at(JsonNode object, Instant now) {
    Instant created =
        Instant.parse(object.at("/metadata/creationTimestamp").asText(Instant.EPOCH.toString()));
    Instant newest =
        TIME.matcher(recorded.toString())
            .results()
            .map(time -> Instant.parse(time.group()))
            .max(Comparator.naturalOrder())
            .orElse(now);
    Duration shift = Duration.between(newest, now.truncatedTo(ChronoUnit.SECONDS));
    return times(
        recorded,
        time -> {
          Instant moved = Instant.parse(time).plus(shift);
          return (moved.isBefore(created) ? created : moved).toString();
        });
  }

  static ObjectNode times(ObjectNode status, UnaryOperator<String> change) {
    return texts(status, text -> TIME.matcher(text).matches() ? change.apply(text) : text);
  }

  /** A copy with each text changed. */
  static ObjectNode texts(ObjectNode object, UnaryOperator<String> change) {
    ObjectNode copy = object.objectNode();
    object.forEachEntry((field, value) -> copy.set(field, changed(value, change)));
    return copy;
  }

  private static JsonNode changed(JsonNode value, UnaryOperator<String> change) {
    return switch (value) {
      case ObjectNode object -> texts(object, change);
      case ArrayNode list ->
          list.arrayNode().addAll(list.valueStream().map(item -> changed(item, change)).toList());
      case TextNode text -> TextNode.valueOf(change.apply(text.asText()));
      default -> value;
    };
  }
}
