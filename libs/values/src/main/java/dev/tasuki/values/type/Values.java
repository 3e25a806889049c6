package dev.tasuki.values.type;

import com.google.common.primitives.UnsignedLong;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.ExactNumbers;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Values of expressions from and to JSON and text. */
public final class Values {
  /** Stands for a field or an item until it is left out. */
  private static final Object NO_VALUE = new Object();

  private Values() {}

  /**
   * A JSON value as a value of expressions: durations and timestamps from their text, whole numbers
   * as {@code Long}, fields that may be absent as {@code Optional}; fields that the type does not
   * know are left out.
   *
   * @throws RunbookException {@code EXPRESSION_INVALID} when the value is of another type
   */
  public static Object fromJson(Object json, ValueType type) {
    return switch (type) {
      case ValueType.Text text when json instanceof String value -> value;
      case ValueType.Secret secret when json instanceof String value -> value;
      case ValueType.Int whole when isWhole(json) -> ((Number) json).longValue();
      case ValueType.Real real when json instanceof Number number -> real(number);
      case ValueType.Bool bool when json instanceof Boolean value -> value;
      case ValueType.Span span -> duration(json);
      case ValueType.Moment moment -> moment(json);
      case ValueType.Dyn dyn -> plain(json);
      case ValueType.Maybe maybe when json instanceof Optional<?> optional ->
          optional.map(value -> fromJson(value, maybe.of()));
      case ValueType.Maybe maybe -> Optional.of(fromJson(json, maybe.of()));
      case ValueType.Listing list when json instanceof List<?> items ->
          ListWithNulls.of(ListWithNulls.each(items, item -> fromJson(item, list.of())));
      case ValueType.Mapping map when json instanceof Map<?, ?> entries ->
          CompletedRecord.of(
              CompletedRecord.each(entries, value -> fromJson(value, map.of())), Set.of());
      case ValueType.Structure structure when json instanceof Map<?, ?> entries ->
          structure(AbsentFields.restored(entries), structure);
      case ValueType.Text text -> throw mismatch(json, Text.of("value.kind.text"));
      case ValueType.Secret secret -> throw mismatch("…", Text.of("expected.secret.given"));
      case ValueType.Int whole -> throw mismatch(json, Text.of("expected.whole"));
      case ValueType.Real real -> throw mismatch(json, Text.of("expected.number"));
      case ValueType.Bool bool -> throw mismatch(json, Text.of("expected.bool"));
      case ValueType.Listing list -> throw mismatch(json, Text.of("yaml.kind.list"));
      case ValueType.Mapping map -> throw mismatch(json, Text.of("value.kind.map"));
      case ValueType.Structure structure -> throw mismatch(json, Text.literal(structure.name()));
    };
  }

  private static Object structure(Map<?, ?> entries, ValueType.Structure structure) {
    SortedMap<String, @Nullable Object> values = new TreeMap<>();
    for (ValueType.Field field : structure.fields()) {
      Object value = entries.get(field.name());
      if (value != null) {
        values.put(field.name(), fromJson(value, field.type()));
      } else if (field.type() instanceof ValueType.Maybe) {
        values.put(field.name(), Optional.empty());
      }
    }
    return CompletedRecord.of(values, CompletedRecord.absentIn(entries));
  }

  /** Returns a number of the type {@code number}: a double, unless that would lose digits. */
  public static Number real(Number number) {
    return number instanceof Double || number instanceof Float
        ? (Number) number.doubleValue()
        : ExactNumbers.real(new BigDecimal(number.toString()));
  }

  private static Object plain(Object json) {
    return fromCel(json).orElseThrow(() -> mismatch(json, Text.of("expected.json")));
  }

  /**
   * What CEL gives, or a JSON value of no known type, as a value of expressions; empty for {@code
   * null}, bytes and types.
   */
  public static Optional<Object> fromCel(Object value) {
    return switch (value) {
      case String text -> Optional.of(text);
      case Boolean bool -> Optional.of(bool);
      case Duration duration -> Optional.of(duration);
      case Instant instant -> Optional.of(instant);
      case Double real -> Optional.of(real);
      case Float real -> Optional.of(real.doubleValue());
      case BigDecimal real -> Optional.of(ExactNumbers.real(real));
      case BigInteger whole -> Optional.of(ExactNumbers.whole(whole));
      case UnsignedLong whole -> fromCel(whole.bigIntegerValue());
      case Number whole -> Optional.of(whole.longValue());
      case Optional<?> optional ->
          optional.isEmpty()
              ? Optional.of(Optional.empty())
              : fromCel(optional.get()).map(Optional::of);
      case List<?> list -> fromCel(list);
      case Map<?, ?> map -> fromCel(map);
      default -> Optional.empty();
    };
  }

  private static Optional<Object> fromCel(List<?> list) {
    List<@Nullable Object> values = new ArrayList<>();
    for (Object item : ListWithNulls.all(list)) {
      Optional<Object> value = item == null ? Optional.empty() : fromCel(item);
      if (item != null && value.isEmpty()) {
        return Optional.empty();
      }
      values.add(value.orElse(null));
    }
    return Optional.of(ListWithNulls.of(values));
  }

  private static Optional<Object> fromCel(Map<?, ?> map) {
    SortedMap<String, @Nullable Object> values =
        CompletedRecord.each(map, field -> fromCel(field).orElse(NO_VALUE));
    values.values().removeIf(NO_VALUE::equals);
    return Optional.of(CompletedRecord.of(values, CompletedRecord.absentIn(map)));
  }

  /**
   * A JSON value: durations and timestamps as ISO-8601 text, empty optionals left out, and nulls
   * where the source had them.
   */
  public static Object toJson(Object value) {
    return switch (value) {
      case Duration duration -> duration.toString();
      case Instant instant -> instant.toString();
      case Optional<?> optional -> optional.<Object>map(Values::toJson).orElse("");
      case List<?> list -> {
        List<@Nullable Object> json = ListWithNulls.each(list, Values::partToJson);
        json.removeIf(NO_VALUE::equals);
        yield Collections.unmodifiableList(json);
      }
      case Map<?, ?> map -> {
        SortedMap<String, @Nullable Object> json = CompletedRecord.each(map, Values::partToJson);
        json.values().removeIf(NO_VALUE::equals);
        yield Collections.unmodifiableSortedMap(json);
      }
      default -> value;
    };
  }

  private static Object partToJson(Object value) {
    return present(value) ? toJson(value) : NO_VALUE;
  }

  /** Returns a value of expressions without its nulls, at any depth. */
  public static Object withoutNulls(Object value) {
    return withoutNulls(value, UnaryOperator.identity());
  }

  /** The same, with each scalar converted. */
  public static Object withoutNulls(Object value, UnaryOperator<Object> scalars) {
    return switch (value) {
      case List<?> list ->
          ListWithNulls.all(list).stream()
              .filter(Objects::nonNull)
              .map(item -> withoutNulls(item, scalars))
              .toList();
      case Map<?, ?> map -> {
        SortedMap<String, @Nullable Object> fields =
            CompletedRecord.each(map, field -> withoutNulls(field, scalars));
        fields.values().removeIf(Objects::isNull);
        yield CompletedRecord.of(fields, CompletedRecord.absentIn(map));
      }
      case Optional<?> optional -> optional.map(inner -> withoutNulls(inner, scalars));
      default -> scalars.apply(value);
    };
  }

  private static boolean present(Object value) {
    return !(value instanceof Optional<?> optional) || optional.isPresent();
  }

  /** A scalar as users read it; empty for lists, maps and optionals. */
  public static Optional<String> text(Object value) {
    return switch (value) {
      case String text -> Optional.of(text);
      case Duration duration -> Optional.of(DurationText.write(duration));
      case Double real when !Double.isFinite(real) -> Optional.of(real.toString());
      case Number number -> Optional.of(ExactNumbers.digits(number));
      case Boolean bool -> Optional.of(bool.toString());
      case Instant instant -> Optional.of(instant.toString());
      default -> Optional.empty();
    };
  }

  /**
   * A duration from {@code 90s}, {@code 1h30m}, ISO-8601 text, or a duration itself.
   *
   * @throws RunbookException {@code EXPRESSION_INVALID} when it is none
   */
  public static Duration duration(Object value) {
    if (value instanceof Duration duration) {
      return duration;
    }
    if (value instanceof String text) {
      return DurationText.parse(text)
          .orElseThrow(() ->
              new RunbookException(
                  RunbookError.EXPRESSION_INVALID,
                  DurationText.complaint("the duration", bounded(text))));
    }
    throw mismatch(value, Text.of("value.expected-duration"));
  }

  private static Instant moment(Object value) {
    if (value instanceof Instant instant) {
      return instant;
    }
    if (value instanceof String text) {
      try {
        return Instant.parse(text);
      } catch (DateTimeParseException e) {
        throw mismatch(value, Text.of("value.expected-timestamp"));
      }
    }
    throw mismatch(value, Text.of("value.expected-timestamp"));
  }

  private static boolean isWhole(Object json) {
    return json instanceof Long || json instanceof Integer || json instanceof Short;
  }

  private static RunbookException mismatch(Object value, Text expected) {
    return new RunbookException(
        RunbookError.EXPRESSION_INVALID,
        Text.of("value.mismatch", bounded(String.valueOf(value)), expected));
  }

  private static String bounded(String text) {
    return ShortText.of(text, 101);
  }
}
