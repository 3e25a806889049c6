package dev.tasuki.e2e.upgrade;

import com.fasterxml.jackson.databind.JavaType;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.BothLanguages;
import dev.tasuki.values.message.Text;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Makes values of a type: a full one, one for each field at any depth that is absent or empty, and
 * an empty one.
 *
 * @param given the values of types ({@code Type}) and fields ({@code Type.field}) that have a
 *     format
 */
record RecordSamples(Map<String, List<?>> given) {
  private static final Map<Class<?>, List<?>> SCALARS =
      Map.of(
          Long.class,
          List.of(1L, 0L),
          String.class,
          List.of("a", ""),
          int.class,
          List.of(1, 0),
          long.class,
          List.of(1L, 0L),
          double.class,
          List.of(1.5, 0.0),
          Double.class,
          List.of(1.5, 0.0),
          boolean.class,
          List.of(true, false),
          Instant.class,
          List.of(Instant.parse("2026-01-05T08:00:00Z"), Instant.EPOCH),
          Duration.class,
          List.of(Duration.ofMinutes(5)),
          Text.class,
          List.of(Text.of("template.nothing"), Text.unkeyed("a"), Text.EMPTY));

  private static final RecordSamples TRANSLATED =
      new RecordSamples(
          Map.of("Text", List.of(Text.translated("a", "あ"), Text.translated("", ""))));

  List<?> of(JavaType type) {
    Class<?> raw = type.getRawClass();
    List<?> known = given.getOrDefault(raw.getSimpleName(), SCALARS.get(raw));
    if (known != null) {
      return known;
    } else if (raw.isEnum()) {
      return List.of(raw.getEnumConstants());
    } else if (raw == Optional.class) {
      return containers(type, Optional::of, Optional.empty());
    } else if (raw == List.class) {
      return containers(type, List::of, List.of());
    } else if (type.isMapLikeType()) {
      return containers(type, one -> new TreeMap<>(Map.of("a", one)), new TreeMap<>());
    } else if (raw.isRecord()) {
      return records(type);
    }
    throw new AssertionError("give samples of " + type);
  }

  private List<?> containers(JavaType type, Function<Object, Object> around, Object empty) {
    return Stream.concat(of(type.getContentType()).stream().map(around), Stream.of(empty)).toList();
  }

  private List<?> records(JavaType type) {
    Class<?> raw = type.getRawClass();
    List<List<?>> fields = new ArrayList<>();
    for (RecordComponent field : raw.getRecordComponents()) {
      List<?> known = given.get(raw.getSimpleName() + "." + field.getName());
      JavaType itsType =
          Json.mapper()
              .getTypeFactory()
              .resolveMemberType(field.getGenericType(), type.getBindings());
      RecordSamples samples = field.isAnnotationPresent(BothLanguages.class) ? TRANSLATED : this;
      fields.add(known == null ? samples.of(itsType) : known);
    }
    List<Object> samples = new ArrayList<>();
    for (int i = 0; i < fields.size(); i++) {
      for (Object value : fields.get(i)) {
        Object[] arguments = fields.stream().map(List::getFirst).toArray();
        arguments[i] = value;
        samples.add(create(raw, arguments));
      }
    }
    samples.add(create(raw, fields.stream().map(List::getLast).toArray()));
    return samples.stream().distinct().toList();
  }

  /** Calls the canonical constructor. */
  static Object create(Class<?> record, Object... arguments) {
    RecordComponent[] fields = record.getRecordComponents();
    try {
      Constructor<?> canonical =
          record.getDeclaredConstructor(
              Arrays.stream(fields).map(RecordComponent::getType).toArray(Class<?>[]::new));
      canonical.setAccessible(true);
      return canonical.newInstance(arguments);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("give samples that " + record + " accepts", e);
    }
  }
}
