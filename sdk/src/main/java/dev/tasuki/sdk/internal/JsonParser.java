package dev.tasuki.sdk.internal;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses JSON as RFC 8259 defines it. Errors give a position, and never quote the text. */
public final class JsonParser {
  public static final int MAX_DEPTH = 200;

  private static final Pattern NUMBER =
      Pattern.compile("-?(?:0|[1-9]\\d{0,999})(\\.\\d{1,1000})?([eE][+-]?\\d{1,4})?");
  private static final Pattern UNICODE = Pattern.compile("u\\p{XDigit}{4}");

  private final String text;
  private int position;

  private JsonParser(String text) {
    this.text = text;
  }

  public static @Nullable Object parse(String text) {
    JsonParser parser = new JsonParser(text);
    parser.accept("\uFEFF");
    Object value = parser.value(0);
    parser.skipSpace();
    if (parser.position < text.length()) {
      throw parser.expected("the end");
    }
    return value;
  }

  /** Returns a {@code Long} or {@code Double} if that keeps every digit. */
  public static Number number(String text) {
    Matcher parts = NUMBER.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException("JSON cannot hold the number " + text + ".");
    }
    BigDecimal exact = new BigDecimal(text);
    if (parts.group(1) == null && parts.group(2) == null) {
      return exact.unscaledValue().bitLength() < Long.SIZE ? exact.longValue() : exact;
    }
    double near = Double.parseDouble(text);
    return Double.isFinite(near) && BigDecimal.valueOf(near).compareTo(exact) == 0 ? near : exact;
  }

  private @Nullable Object value(int depth) {
    if (depth > MAX_DEPTH) {
      throw expected("at most " + MAX_DEPTH + " levels");
    }
    if (accept("{")) {
      return object(depth);
    }
    if (accept("[")) {
      return array(depth);
    }
    if (accept("\"")) {
      return string();
    }
    if (accept("true")) {
      return true;
    }
    if (accept("false")) {
      return false;
    }
    return accept("null") ? null : number(match(NUMBER, "a value"));
  }

  private Object object(int depth) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    if (!accept("}")) {
      do {
        require("\"");
        String name = string();
        require(":");
        fields.put(name, value(depth + 1));
      } while (accept(","));
      require("}");
    }
    return Collections.unmodifiableMap(fields);
  }

  private Object array(int depth) {
    List<@Nullable Object> items = new ArrayList<>();
    if (!accept("]")) {
      do {
        items.add(value(depth + 1));
      } while (accept(","));
      require("]");
    }
    return Collections.unmodifiableList(items);
  }

  private String string() {
    StringBuilder out = new StringBuilder();
    while (position < text.length() && text.charAt(position) >= ' ') {
      char c = text.charAt(position++);
      if (c == '"') {
        return out.toString();
      }
      out.append(c == '\\' ? escaped() : c);
    }
    throw expected("the end of the string");
  }

  private char escaped() {
    int index = position < text.length() ? "\"\\/bfnrt".indexOf(text.charAt(position)) : -1;
    if (index < 0) {
      return (char) HexFormat.fromHexDigits(match(UNICODE, "an escape sequence").substring(1));
    }
    position++;
    return "\"\\/\b\f\n\r\t".charAt(index);
  }

  private String match(Pattern pattern, String what) {
    Matcher matcher = pattern.matcher(text).region(position, text.length());
    if (!matcher.lookingAt()) {
      throw expected(what);
    }
    position = matcher.end();
    return matcher.group();
  }

  private void require(String token) {
    if (!accept(token)) {
      throw expected("'" + token + "'");
    }
  }

  private boolean accept(String token) {
    skipSpace();
    if (!text.startsWith(token, position)) {
      return false;
    }
    position += token.length();
    return true;
  }

  private void skipSpace() {
    while (position < text.length() && " \t\r\n".indexOf(text.charAt(position)) >= 0) {
      position++;
    }
  }

  private IllegalArgumentException expected(String what) {
    return new IllegalArgumentException(
        "The text is not JSON: expected " + what + " at character " + (position + 1) + ".");
  }
}
