package dev.tasuki.diagnosis.log;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Takes a line of JSON or logfmt apart. Keys are in lower case, and those of nested objects are
 * joined with dots.
 */
final class LineFields {
  private static final int MOST = 100;
  private static final int DEEPEST = 4;
  private static final Pattern FIRST_PAIR =
      Pattern.compile("(?:[0-9][-0-9T:./+Z ]{9,35})?(?=[\\w.@]{1,30}=)");

  private LineFields() {}

  /** Empty if the line has neither form. */
  static Map<String, String> of(String line) {
    if (line.startsWith("{")) {
      return ofJson(line);
    }
    if (line.indexOf('=') < 0) {
      return Map.of();
    }
    Matcher first = FIRST_PAIR.matcher(line);
    return first.lookingAt() ? ofPairs(line, first.end()) : Map.of();
  }

  /**
   * The fields that follow a plain message, as the console formats of zap, zerolog and slog have
   * them.
   */
  static Map<String, String> behindText(String line) {
    int json = line.indexOf("{\"");
    return json < 0 ? ofPairs(line, 0) : ofJson(line.substring(json));
  }

  private static Map<String, String> ofJson(String line) {
    Map<String, String> fields = new HashMap<>();
    try (JsonParser parser = Json.mapper().getFactory().createParser(line)) {
      parser.nextToken();
      readObject(parser, "", 1, fields);
    } catch (IOException cutOrNoJson) {
      // Of a line that was cut, the fields before the cut count; any other line has none.
      return fields;
    }
    return fields;
  }

  private static void readObject(
      JsonParser parser, String prefix, int depth, Map<String, String> fields) throws IOException {
    while (parser.nextToken() == JsonToken.FIELD_NAME) {
      String name = parser.currentName().toLowerCase(Locale.ROOT);
      String key = prefix.isEmpty() ? name : prefix + name;
      JsonToken value = parser.nextToken();
      if (value == JsonToken.START_OBJECT && depth < DEEPEST) {
        readObject(parser, key + ".", depth + 1, fields);
      } else if (value == JsonToken.START_ARRAY && key.endsWith("user-agent")) {
        fields.put(key, parser.readValueAsTree().toString());
      } else if (value.isStructStart()) {
        parser.skipChildren();
      } else if (value != JsonToken.VALUE_NULL && fields.size() < MOST) {
        fields.put(key, parser.getText());
      }
    }
  }

  private static Map<String, String> ofPairs(String line, int from) {
    Map<String, String> fields = new HashMap<>();
    int at = from;
    for (int equals = line.indexOf('=', at);
        equals > at && fields.size() < MOST;
        equals = line.indexOf('=', at)) {
      String key =
          line.substring(Math.max(at, line.lastIndexOf(' ', equals) + 1), equals)
              .toLowerCase(Locale.ROOT);
      boolean quoted = line.startsWith("\"", equals + 1);
      int start = equals + (quoted ? 2 : 1);
      int end = endOfValue(line, start, quoted ? '"' : ' ');
      fields.put(key, line.substring(start, end).replace("\\\"", "\"").replace("\\n", "\n"));
      at = end + 1;
    }
    return fields;
  }

  private static int endOfValue(String line, int start, char last) {
    int at = start;
    while (at < line.length() && line.charAt(at) != last) {
      at += line.charAt(at) == '\\' ? 2 : 1;
    }
    return Math.min(at, line.length());
  }
}
