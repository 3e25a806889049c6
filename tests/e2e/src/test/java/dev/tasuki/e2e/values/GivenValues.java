package dev.tasuki.e2e.values;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes awkward values from a seed, and compares values without the code under test. */
final class GivenValues {
  static final long SEED = Long.getLong("tasuki.seed", 1);

  /** The parameters that {@link #parameters} has values for. */
  static final String DECLARED =
      """
      { tag: { type: name }, text0: { type: text }, text1: { type: text }, text2: { type: text },
        line: { type: string }, blank: { type: string, default: fallback },
        items: { type: list }, words: { type: list }, none: { type: list, default: [fallback] },
        whole0: { type: int }, whole1: { type: int },
        real0: { type: number }, real1: { type: number }, real2: { type: number }, real3: { type: number } }\
      """;

  private static final ObjectMapper JSON =
      new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final List<String> PIECES =
      List.of(
          " ",
          "  ",
          ",",
          "\"",
          "'",
          "\\",
          "$HOME",
          "${run.id}",
          "`",
          "<b>",
          "&amp;",
          "%41",
          "+",
          "#",
          "=",
          "-",
          "@",
          "*",
          "null",
          "true",
          "007",
          "1.10",
          "é",
          "日本",
          "\u3000",
          "\u00A0",
          "😀");

  private final Random random;

  GivenValues(Entrance entrance) {
    random = new Random(SEED + entrance.name().hashCode());
  }

  ObjectNode parameters() {
    ObjectNode values = NODES.objectNode();
    values.put("text0", " " + line() + "\n\n\t" + line() + " ");
    values.put("text1", "\n" + line() + "\n");
    values.put("text2", line());
    values.put("line", " " + line() + " ");
    values.put("blank", "");
    values.putArray("items").add(" " + line()).add("").add(line() + ",\n");
    values.putArray("words").add("a " + digits(3)).add("0" + digits(3));
    values.putArray("none");
    values.put("whole0", Long.parseLong(digits(18)));
    values.put("whole1", -Long.parseLong(digits(18)));
    values.put("real0", new BigDecimal("-" + digits(3) + "." + digits(12)));
    values.put("real1", new BigDecimal("0.0000" + digits(2)));
    values.put("real2", new BigDecimal(digits(9) + "." + digits(1)));
    return values.put("real3", Long.parseLong(digits(15)));
  }

  /** The same fields, and what only JSON can hold. */
  ObjectNode answer() {
    ObjectNode values = parameters();
    values.put("real0", new BigDecimal(digits(17) + "." + digits(4)));
    // No double holds an odd number of this size.
    values.put("real3", Long.parseLong(digits(18)) | 1);
    values.putArray("gaps").add(100).addNull().add(300).addNull();
    values.putNull("nothing").put("huge", new BigInteger(digits(20 + random.nextInt(20))));
    ArrayNode trees = values.putArray("trees");
    IntStream.range(0, 12).forEach(_ -> trees.add(tree(3)));
    return values;
  }

  private JsonNode tree(int depth) {
    return switch (random.nextInt(depth == 0 ? 6 : 12)) {
      case 0, 1 -> NODES.nullNode();
      case 2 -> NODES.textNode(random.nextBoolean() ? "" : line());
      case 3 -> NODES.numberNode(new BigInteger(digits(1 + random.nextInt(25))));
      case 4 ->
          NODES.numberNode(
              new BigDecimal(new BigInteger(digits(1 + random.nextInt(25))), random.nextInt(30)));
      case 5 -> NODES.booleanNode(random.nextBoolean());
      case 6, 7, 8 -> {
        ArrayNode list = NODES.arrayNode();
        IntStream.range(0, random.nextInt(4)).forEach(_ -> list.add(tree(depth - 1)));
        yield list;
      }
      default -> {
        ObjectNode record = NODES.objectNode();
        // Tasuki marks its own stored forms with such keys.
        List<String> keys = List.of("a", "0", "", "*", "$none", "$absent", "$map", "a.b");
        IntStream.range(0, random.nextInt(4))
            .forEach(_ -> record.set(keys.get(random.nextInt(keys.size())), tree(depth - 1)));
        yield record;
      }
    };
  }

  private String line() {
    return random.ints(8, 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining());
  }

  private String digits(int count) {
    return random.ints(count, 1, 10).mapToObj(Integer::toString).collect(Collectors.joining());
  }

  /** As a user types it. */
  static String typed(String name, JsonNode value) {
    if (name.equals("words") || name.equals("none")) {
      return value.valueStream().map(JsonNode::asText).collect(Collectors.joining(",\n"));
    }
    if (value.isNumber()) {
      return value.decimalValue().toPlainString();
    }
    return value.isTextual() ? value.textValue() : value.toString();
  }

  static JsonNode read(String json) {
    try {
      return JSON.readTree(json);
    } catch (JsonProcessingException e) {
      throw new AssertionError("no JSON: " + json, e);
    }
  }

  /** One line for each value and empty container, so that a failure shows what differs. */
  static List<String> lines(JsonNode value) {
    return lines("", value).sorted().toList();
  }

  private static Stream<String> lines(String path, JsonNode value) {
    if (value.isNumber()) {
      return Stream.of(path + " " + value.decimalValue().stripTrailingZeros().toPlainString());
    }
    if (value.isEmpty()) {
      return Stream.of(path + " " + value);
    }
    return value.isObject()
        ? value.propertyStream().flatMap(it -> lines(path + "/" + it.getKey(), it.getValue()))
        : IntStream.range(0, value.size())
            .boxed()
            .flatMap(i -> lines(path + "[" + i + "]", value.get(i)));
  }

  static JsonNode withoutNulls(JsonNode value) {
    JsonNode copy = value.deepCopy();
    dropNulls(copy);
    return copy;
  }

  private static void dropNulls(JsonNode value) {
    for (Iterator<JsonNode> parts = value.elements(); parts.hasNext(); ) {
      JsonNode part = parts.next();
      if (part.isNull()) {
        parts.remove();
      }
      dropNulls(part);
    }
  }
}
