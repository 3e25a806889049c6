package dev.tasuki.diagnosis.snapshot;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.diagnosis.log.Timestamps;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads JSON of the Kubernetes API. What is absent or of another shape is empty. */
public final class ApiFields {
  private static final Pattern QUANTITY =
      Pattern.compile(
          "([0-9]{1,20}(?:\\.[0-9]{1,20})?(?:[eE][-+]?[0-9]{1,2})?)(?:([mun])|([kKMGTPE])(i?))?");

  /** Some pointers hold names from a cluster, so their number needs a bound. */
  private static final int MOST_POINTERS = 1_000;

  private static final Map<String, JsonPointer> POINTERS = new ConcurrentHashMap<>();

  private ApiFields() {}

  /** As {@link JsonNode#at(String)}, which parses the pointer again on each call. */
  static JsonNode at(JsonNode node, String pointer) {
    JsonPointer parsed = POINTERS.get(pointer);
    if (parsed == null) {
      if (POINTERS.size() >= MOST_POINTERS) {
        POINTERS.clear();
      }
      parsed = JsonPointer.compile(pointer);
      POINTERS.put(pointer, parsed);
    }
    return node.at(parsed);
  }

  public static List<JsonNode> list(JsonNode node) {
    return node.isArray() ? node.valueStream().toList() : List.of();
  }

  public static List<String> texts(JsonNode node) {
    return list(node).stream().map(JsonNode::asText).toList();
  }

  /** The name of each item of a list. */
  public static List<String> names(JsonNode node) {
    return list(node).stream().map(one -> one.path("name").asText()).toList();
  }

  public static SortedMap<String, String> map(JsonNode node) {
    SortedMap<String, String> map = new TreeMap<>();
    node.properties().forEach(field -> map.put(field.getKey(), field.getValue().asText()));
    return map;
  }

  /** As a selector is written: {@code app=api,tier=web}. */
  public static String pairs(JsonNode node) {
    return map(node).entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
  }

  /** The epoch if it is no time. */
  public static Instant time(JsonNode node) {
    try {
      return node.isTextual() ? Timestamps.parse(node.asText()) : Instant.EPOCH;
    } catch (DateTimeException e) {
      return Instant.EPOCH;
    }
  }

  public static Instant latest(Stream<Instant> times) {
    return times.max(Comparator.naturalOrder()).orElse(Instant.EPOCH);
  }

  /** In cores, bytes or pieces; 0 if it is no quantity. */
  public static double quantity(String text) {
    Matcher parts = QUANTITY.matcher(text);
    if (!parts.matches()) {
      return 0;
    }
    double number = Double.parseDouble(parts.group(1));
    if (parts.group(3) == null) {
      return parts.group(2) == null
          ? number
          : number / Math.pow(1000, "mun".indexOf(parts.group(2)) + 1);
    }
    int power = "KMGTPE".indexOf(parts.group(3).toUpperCase(Locale.ROOT)) + 1;
    return number * Math.pow(parts.group(4).isEmpty() ? 1000 : 1024, power);
  }

  /** One step of a JSON Pointer, with its slash. */
  public static String step(String key) {
    return "/" + key.replace("~", "~0").replace("/", "~1");
  }

  /** The first group of the first match. */
  public static Optional<String> group(Pattern pattern, String text) {
    return pattern.matcher(text).results().findFirst().map(match -> match.group(1));
  }
}
