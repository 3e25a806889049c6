package dev.tasuki.activities.outbound;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.values.json.Json;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;

/**
 * A system's JSON answer, or a part of it, without secrets. Parts are named by JSON pointers. One
 * that is missing or of another type fails the step: rubbish must not read as "nothing found".
 */
public final class SystemAnswer {
  private final String system;
  private final JsonNode node;
  private final KnownSecrets secrets;

  SystemAnswer(String system, JsonNode node, KnownSecrets secrets) {
    this.system = system;
    this.node = node;
    this.secrets = secrets;
  }

  /** Of an answer that another client has read. */
  public static SystemAnswer of(String system, Object tree) {
    return new SystemAnswer(system, Json.mapper().valueToTree(tree), new KnownSecrets(List.of()));
  }

  public boolean has(String pointer) {
    return !node.at(pointer).isMissingNode() && !node.at(pointer).isNull();
  }

  public SystemAnswer at(String pointer) {
    return new SystemAnswer(system, node.at(pointer), secrets);
  }

  /** A string, number or boolean, as it is. */
  public String text(String pointer) {
    return secrets.removedFromData(part(pointer, JsonNode::isValueNode).asText());
  }

  /** A value that may be absent, as one bounded line; empty if it is absent. */
  public String line(String pointer, int most) {
    return has(pointer) ? OutsideText.line(Masks.over(text(pointer)), most) : "";
  }

  /** False if it is absent. */
  public boolean isTrue(String pointer) {
    return has(pointer) && text(pointer).equals("true");
  }

  /** Also false if it is absent. */
  public boolean isFalse(String pointer) {
    return has(pointer) && text(pointer).equals("false");
  }

  /** An id, which is fit to be kept and put into a path. */
  public String id(String pointer) {
    String id = text(pointer);
    if (!id.matches("\\w[-\\w]{0,63}")) {
      throw unexpected(pointer);
    }
    return id;
  }

  public long number(String pointer) {
    return parsed(pointer, Long::valueOf);
  }

  public Instant instant(String pointer) {
    return parsed(pointer, Instant::parse);
  }

  /** Read by a parser of numbers or times. */
  public <T> T parsed(String pointer, Function<String, T> parser) {
    try {
      return parser.apply(text(pointer));
    } catch (IllegalArgumentException | DateTimeException e) {
      throw unexpected(pointer);
    }
  }

  public List<SystemAnswer> list(String pointer) {
    return StreamSupport.stream(part(pointer, JsonNode::isArray).spliterator(), false)
        .map(item -> new SystemAnswer(system, item, secrets))
        .toList();
  }

  /** A list that the system leaves out when it is empty. */
  public List<SystemAnswer> listOrEmpty(String pointer) {
    return has(pointer) ? list(pointer) : List.of();
  }

  /** An object of texts, such as labels, as they are. */
  public SortedMap<String, String> texts(String pointer) {
    SortedMap<String, String> texts = new TreeMap<>();
    for (Map.Entry<String, JsonNode> entry : part(pointer, JsonNode::isObject).properties()) {
      texts.put(
          secrets.removedFromData(entry.getKey()),
          new SystemAnswer(system, entry.getValue(), secrets).text(""));
    }
    return texts;
  }

  /** The failure for a part that makes no sense. */
  public SystemFailure unexpected(String pointer) {
    return HttpFailures.unexpected(system, pointer.isEmpty() ? "/" : pointer);
  }

  private JsonNode part(String pointer, Predicate<JsonNode> fits) {
    JsonNode part = node.at(pointer);
    if (part.isMissingNode() || part.isNull() || !fits.test(part)) {
      throw unexpected(pointer);
    }
    return part;
  }
}
