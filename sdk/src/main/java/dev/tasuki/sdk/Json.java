package dev.tasuki.sdk;

import dev.tasuki.sdk.internal.JsonParser;
import dev.tasuki.sdk.internal.JsonWriter;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An immutable JSON value, so that a simple plug-in needs no library. You can also shade Jackson or
 * any other library into your jar.
 *
 * <pre>{@code
 * Json queue = Json.parse(body);
 * long depth = queue.get("stats").get("depth").asLong();
 * Owner owner = queue.get("owner").as(Owner.class);
 * String text = Json.of(Map.of("paused", true)).toString();
 * }</pre>
 *
 * <p>A missing value never turns into zero or false. Each {@code as} method throws an {@link
 * IllegalArgumentException} that names the field if it is missing or has another type.
 */
public final class Json {
  private final @Nullable Object value;
  private final String path;

  private Json(@Nullable Object value, String path) {
    this.value = value;
    this.path = path;
  }

  /**
   * Parses JSON text.
   *
   * @throws IllegalArgumentException if the text is not exactly one JSON value
   */
  public static Json parse(String text) {
    return new Json(JsonParser.parse(text), "$");
  }

  /**
   * Copies a value of a type that {@link Field} lists, or any number or collection. A record's
   * empty {@code Optional} fields are left out. Instants and durations become ISO 8601 strings.
   *
   * @throws IllegalArgumentException if the value has another type
   */
  public static Json of(@Nullable Object value) {
    return new Json(JsonBinding.plain(value), "$");
  }

  /** Returns a field of this object. If the field or this object is missing, it {@link #isNull}. */
  public Json get(String name) {
    return new Json(isNull() ? null : require(Map.class, "an object").get(name), path + "." + name);
  }

  /** Returns whether the value is null or missing. */
  public boolean isNull() {
    return value == null;
  }

  /** Returns this string, without quotes. */
  public String asString() {
    return require(String.class, "a string");
  }

  /** Returns this boolean. */
  public boolean asBoolean() {
    return require(Boolean.class, "true or false");
  }

  /** Returns this whole number, which must fit into an {@code int}. */
  public int asInt() {
    long number = asLong();
    if (number != (int) number) {
      throw mismatch("a whole number of 32 bits");
    }
    return (int) number;
  }

  /** Returns this whole number. */
  public long asLong() {
    if (value instanceof Double number && number % 1 == 0 && Math.abs(number) < 0x1p53) {
      return number.longValue();
    }
    return require(Long.class, "a whole number of 64 bits");
  }

  /** Returns this number. */
  public double asDouble() {
    return require(Number.class, "a number").doubleValue();
  }

  /** Returns the items of this array. */
  public List<Json> asList() {
    List<Json> items = new ArrayList<>();
    for (Object item : require(List.class, "an array")) {
      items.add(new Json(item, path + "[" + items.size() + "]"));
    }
    return List.copyOf(items);
  }

  /** Returns the fields of this object, in their order. */
  public Map<String, Json> asMap() {
    Map<String, Json> fields = new LinkedHashMap<>();
    for (Object name : require(Map.class, "an object").keySet()) {
      fields.put((String) name, get((String) name));
    }
    return Collections.unmodifiableMap(fields);
  }

  /**
   * Converts the value to a record, or to another type that {@link Field} lists. Fields that the
   * record does not declare are ignored. Only an {@code Optional} or {@code Json} field may be
   * missing.
   */
  @SuppressWarnings("unchecked") // Class.cast does not accept the box of a primitive type.
  public <T> T as(Class<T> type) {
    return (T) JsonBinding.bind(this, type);
  }

  /**
   * Returns the value as an unmodifiable {@code Map} or {@code List}, a {@code String}, {@code
   * Boolean}, {@code Long} or {@code Double}, or null. A number that would lose digits in these
   * types is a {@code BigDecimal}.
   */
  public @Nullable Object value() {
    return value;
  }

  /** Returns the JSON text as the body of a request. */
  public HttpRequest.BodyPublisher body() {
    return HttpRequest.BodyPublishers.ofString(toString());
  }

  /** Returns the JSON text, on one line. */
  @Override
  public String toString() {
    return JsonWriter.write(value);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Json json && Objects.equals(value, json.value);
  }

  @Override
  public int hashCode() {
    return Objects.hashCode(value);
  }

  private <T> T require(Class<T> type, String expected) {
    if (value == null || !type.isInstance(value)) {
      throw mismatch(expected);
    }
    return type.cast(value);
  }

  /** The message does not quote the value, which can be a secret. */
  IllegalArgumentException mismatch(String expected) {
    return new IllegalArgumentException(
        "The JSON value "
            + path
            + (isNull() ? " is missing; expected " : " is not ")
            + expected
            + ".");
  }
}
