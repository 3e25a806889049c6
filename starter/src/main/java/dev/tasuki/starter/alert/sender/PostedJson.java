package dev.tasuki.starter.alert.sender;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.CompletedRecord;
import dev.tasuki.values.type.ListWithNulls;
import dev.tasuki.values.type.Values;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * JSON of a sender of alerts, read by JSON pointers. All methods throw {@code USAGE_WRONG}.
 *
 * @param where this part is in the post, for messages
 */
public record PostedJson(JsonNode node, String where) {
  private static final int DEEPEST = 64;
  private static final int MOST_FIELDS = 1_000;
  private static final JsonFactory WHOLE = factory(100_000);
  private static final JsonFactory STREAMED = factory(1_500_000);
  private static final Instant LAST = Instant.parse("9999-01-01T00:00:00Z");
  private static final Pattern UNIX_TIME = Pattern.compile("\\d{9,13}(\\.\\d{1,9})?");
  private static final Pattern OFFSET_WITHOUT_COLON = Pattern.compile("([+-]\\d\\d)(\\d\\d)$");

  private static JsonFactory factory(int tokens) {
    return JsonFactory.builder()
        .streamReadConstraints(
            StreamReadConstraints.builder().maxNestingDepth(DEEPEST).maxTokenCount(tokens).build())
        .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
        // Names that a sender makes up are not to be kept.
        .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
        .build()
        .setCodec(Json.mapper());
  }

  /** Reads one value from a parser positioned at its first token. */
  @FunctionalInterface
  public interface Reading<T> {
    T from(JsonParser parser) throws IOException;
  }

  static PostedJson read(ByteString body) {
    return parse(WHOLE, body, parser -> new PostedJson(parser.readValueAsTree(), ""));
  }

  /** For a body that would take a multiple of its size as a tree. */
  public static <T> T stream(ByteString body, Reading<T> reading) {
    return parse(STREAMED, body, reading);
  }

  private static <T> T parse(JsonFactory factory, ByteString body, Reading<T> reading) {
    try (JsonParser parser =
        factory.createParser(new InputStreamReader(body.newInput(), UTF_8.newDecoder()))) {
      if (parser.nextToken() != null && parser.currentToken().isStructStart()) {
        T read = reading.from(parser);
        if (parser.nextToken() == null) {
          return read;
        }
      }
      throw unreadable(Text.of("body.one"));
    } catch (CharacterCodingException e) {
      throw unreadable(Text.of("body.encoding"));
    } catch (StreamConstraintsException e) {
      throw unreadable(Text.of("body.deep"));
    } catch (IOException e) {
      // The parser's own message would quote the body.
      throw unreadable(Text.of("body.broken"));
    }
  }

  /** The error for what cannot be read. */
  public static RunbookException unreadable(Text why) {
    return new RunbookException(RunbookError.USAGE_WRONG, Text.of("alert.unreadable", why));
  }

  /** The error for a value that is not the expected one. */
  public RunbookException unexpected(String pointer, String expected) {
    return unreadable(
        Text.of(
            "field.wrong",
            Bounded.line(where + pointer, 120),
            Bounded.line(text(pointer), 60),
            expected));
  }

  public PostedJson at(String pointer) {
    return new PostedJson(node.at(pointer), where + pointer);
  }

  public boolean has(String pointer) {
    JsonNode found = node.at(pointer);
    return !found.isMissingNode() && !found.isNull();
  }

  /** The first of these scalars that is not empty; else empty. */
  public String text(String... pointers) {
    for (String pointer : pointers) {
      String text = node.at(pointer).asText("");
      if (!text.isEmpty()) {
        return text;
      }
    }
    return "";
  }

  public String required(String pointer) {
    String text = text(pointer);
    if (text.isEmpty()) {
      throw unreadable(Text.of("field.missing", where + pointer));
    }
    return text;
  }

  /** The items of a list; none if there is no list. */
  public List<PostedJson> items(String pointer) {
    PostedJson list = at(pointer);
    return IntStream.range(0, list.node.isArray() ? list.node.size() : 0)
        .mapToObj(index -> list.at("/" + index))
        .toList();
  }

  /** The scalars of a list. */
  public List<String> texts(String pointer) {
    return items(pointer).stream().map(item -> item.text("")).toList();
  }

  /** An object whose values are all text; it may be absent. */
  public SortedMap<String, String> fields(String pointer) {
    JsonNode object = node.at(pointer);
    if ((has(pointer) && !object.isObject())
        || !object.valueStream().allMatch(JsonNode::isTextual)) {
      throw unreadable(Text.of("field.texts", where + pointer));
    }
    checkCount(object.size());
    SortedMap<String, String> fields = new TreeMap<>();
    object.forEachEntry((name, value) -> fields.put(name, value.asText()));
    return fields;
  }

  /** Refuses too many labels: leaving some out could change what a trigger decides. */
  public static void checkCount(int labels) {
    if (labels > MOST_FIELDS) {
      throw unreadable(Text.of("alert.too-many-labels", labels, MOST_FIELDS));
    }
  }

  public Instant time(String pointer) {
    return parseTime(text(pointer)).orElseThrow(() -> unexpected(pointer, "RFC 3339"));
  }

  /** RFC 3339 (CloudWatch leaves out the offset's colon), or Unix seconds or milliseconds. */
  public static Optional<Instant> parseTime(String text) {
    if (UNIX_TIME.matcher(text).matches()) {
      double number = Double.parseDouble(text);
      return Optional.of(Instant.ofEpochMilli(Math.round(number < 1e11 ? number * 1_000 : number)));
    }
    try {
      return Optional.of(
              OffsetDateTime.parse(OFFSET_WITHOUT_COLON.matcher(text).replaceFirst("$1:$2")))
          .filter(time -> time.getYear() >= 0)
          .map(OffsetDateTime::toInstant)
          .filter(LAST::isAfter);
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  /** As a value of expressions; an empty map if it is absent. */
  public Object value() {
    return value(UnaryOperator.identity());
  }

  /** The same with each text masked, since senders such as Falco quote whole command lines. */
  public Object value(UnaryOperator<String> mask) {
    return has("") ? value(node, mask) : Map.of();
  }

  private static Object value(JsonNode node, UnaryOperator<String> texts) {
    if (node.isObject()) {
      SortedMap<String, @Nullable Object> map = new TreeMap<>();
      node.forEachEntry(
          (name, field) -> map.put(name, field.isNull() ? null : value(field, texts)));
      return CompletedRecord.of(map, Set.of());
    }
    if (node.isArray()) {
      List<@Nullable Object> items = new ArrayList<>();
      node.forEach(item -> items.add(item.isNull() ? null : value(item, texts)));
      return ListWithNulls.of(items);
    }
    if (node.isNumber()) {
      return Values.fromCel(node.numberValue()).orElseThrow();
    }
    return node.isBoolean() ? node.booleanValue() : texts.apply(node.asText());
  }
}
