package dev.tasuki.sdk;

import dev.tasuki.sdk.internal.DurationSyntax;
import dev.tasuki.sdk.internal.JsonParser;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Converts between records and the plain values that {@link Json} holds. */
final class JsonBinding {
  private static final Map<Type, Function<Json, Object>> SCALARS =
      Map.ofEntries(
          Map.entry(Json.class, json -> json),
          Map.entry(String.class, Json::asString),
          Map.entry(boolean.class, Json::asBoolean),
          Map.entry(Boolean.class, Json::asBoolean),
          Map.entry(int.class, Json::asInt),
          Map.entry(Integer.class, Json::asInt),
          Map.entry(long.class, Json::asLong),
          Map.entry(Long.class, Json::asLong),
          Map.entry(double.class, Json::asDouble),
          Map.entry(Double.class, Json::asDouble),
          Map.entry(Duration.class, JsonBinding::duration),
          Map.entry(Instant.class, JsonBinding::instant));

  private JsonBinding() {}

  static @Nullable Object plain(@Nullable Object value) {
    return plain(value, 0);
  }

  private static @Nullable Object plain(@Nullable Object value, int depth) {
    if (depth > JsonParser.MAX_DEPTH) {
      throw new IllegalArgumentException("The value is nested too deeply, or contains itself.");
    }
    if (value == null || value instanceof String || value instanceof Boolean) {
      return value;
    }
    if (value instanceof Json json) {
      return json.value();
    }
    if (value instanceof Number) {
      return JsonParser.number(value.toString());
    }
    if (value instanceof Duration || value instanceof Instant) {
      return value.toString();
    }
    if (value instanceof Enum<?> constant) {
      return constant.name();
    }
    if (value instanceof Optional<?> optional) {
      return plain(optional.orElse(null), depth);
    }
    if (value instanceof Record record) {
      return plain(fields(record), depth);
    }
    if (value instanceof Collection<?> collection) {
      List<@Nullable Object> items = new ArrayList<>();
      collection.forEach(item -> items.add(plain(item, depth + 1)));
      if (value instanceof Set) {
        // The order of a set can differ between two workers, which would void an approval.
        items.sort(Comparator.comparing(String::valueOf));
      }
      return Collections.unmodifiableList(items);
    }
    if (value instanceof Map<?, ?> map
        && map.keySet().stream().allMatch(String.class::isInstance)) {
      Map<String, @Nullable Object> fields = new LinkedHashMap<>();
      map.forEach((name, field) -> fields.put((String) name, plain(field, depth + 1)));
      return Collections.unmodifiableMap(fields);
    }
    throw unsupported(value.getClass());
  }

  private static Map<String, @Nullable Object> fields(Record record) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    for (RecordComponent component : record.getClass().getRecordComponents()) {
      Method accessor = component.getAccessor();
      accessor.setAccessible(true);
      try {
        Object field = accessor.invoke(record);
        if (!Optional.empty().equals(field)) {
          fields.put(component.getName(), field);
        }
      } catch (ReflectiveOperationException e) {
        throw unwrapped(e);
      }
    }
    return fields;
  }

  static Object bind(Json json, Type type) {
    Function<Json, Object> scalar = SCALARS.get(type);
    if (scalar != null) {
      return scalar.apply(json);
    }
    if (type instanceof Class<?> named && named.isRecord()) {
      return record(json, named);
    }
    if (type instanceof Class<?> named && named.isEnum()) {
      return Arrays.stream(named.getEnumConstants())
          .filter(constant -> ((Enum<?>) constant).name().equals(json.value()))
          .findFirst()
          .orElseThrow(() -> json.mismatch("one of " + Arrays.toString(named.getEnumConstants())));
    }
    if (type instanceof ParameterizedType generic) {
      Type[] arguments = generic.getActualTypeArguments();
      if (generic.getRawType() == Optional.class) {
        return json.isNull() ? Optional.empty() : Optional.of(bind(json, arguments[0]));
      }
      if (generic.getRawType() == List.class) {
        return json.asList().stream().map(item -> bind(item, arguments[0])).toList();
      }
      if (generic.getRawType() == Map.class && arguments[0] == String.class) {
        Map<String, Object> fields = new LinkedHashMap<>();
        json.asMap().forEach((name, field) -> fields.put(name, bind(field, arguments[1])));
        return Collections.unmodifiableMap(fields);
      }
    }
    throw unsupported(type);
  }

  private static Object record(Json json, Class<?> type) {
    if (!(json.value() instanceof Map)) {
      throw json.mismatch("an object");
    }
    List<RecordComponent> components = List.of(type.getRecordComponents());
    Object[] values =
        components.stream()
            .map(one -> bind(json.get(one.getName()), one.getGenericType()))
            .toArray();
    try {
      Constructor<?> constructor =
          type.getDeclaredConstructor(
              components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
      constructor.setAccessible(true);
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw unwrapped(e);
    }
  }

  private static Duration duration(Json json) {
    try {
      return DurationSyntax.parse(json.asString()).orElseGet(() -> Duration.parse(json.asString()));
    } catch (DateTimeParseException e) {
      throw json.mismatch("a duration such as 30s or PT30S");
    }
  }

  private static Instant instant(Json json) {
    try {
      return Instant.parse(json.asString());
    } catch (DateTimeParseException e) {
      throw json.mismatch("a time such as 2026-01-31T09:00:00Z");
    }
  }

  /** A record's own check, which can throw a {@link Refusal}, reaches the caller as it is. */
  private static RuntimeException unwrapped(ReflectiveOperationException e) {
    return e.getCause() instanceof RuntimeException own ? own : new IllegalStateException(e);
  }

  private static IllegalArgumentException unsupported(Type type) {
    return new IllegalArgumentException(
        type.getTypeName()
            + " has no JSON form. Use a string, number, boolean, record, list, or map with string keys.");
  }
}
