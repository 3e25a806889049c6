package dev.tasuki.catalogue.declared;

import dev.tasuki.catalogue.ContractSchema.Input;
import dev.tasuki.catalogue.value.InputLimits;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.type.MomentText;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.Values;
import dev.tasuki.values.yaml.SourceText;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlReader;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Brings JSON values into the one form that their declared types have. A value of another type
 * causes a {@link RunbookException} that names its path.
 */
final class DeclaredValues {
  private DeclaredValues() {}

  static SortedMap<String, Object> record(String path, List<Input> fields, @Nullable Object json) {
    if (!(json instanceof Map<?, ?> given)) {
      throw wrongType(path, "map");
    }
    SortedMap<String, Object> values = new TreeMap<>();
    for (Input field : fields) {
      String inner = path + "." + field.name();
      Optional<Object> value =
          Optional.<Object>ofNullable(given.get(field.name())).or(() -> preset(field));
      if (value.isPresent()) {
        values.put(field.name(), value(inner, field, field.type(), value.get()));
      } else if (!field.optional()) {
        throw invalid(Text.of("declared.missing", inner));
      }
    }
    return values;
  }

  /** A default is written as in a runbook, so everything but text is YAML. */
  private static Optional<Object> preset(Input field) {
    if (field.type() instanceof ValueType.Text) {
      return field.preset().map(Object.class::cast);
    }
    return field
        .preset()
        .map(text ->
            YamlReader.read(new SourceText(field.name(), text), new Problems())
                .map(YamlNode::toJson)
                .orElse(text));
  }

  static Optional<Object> typedPreset(String path, Input field) {
    return preset(field).map(preset -> value(path, field, field.type(), preset));
  }

  /** Checks that the default of a field, if it has one, has its type and keeps its bounds. */
  static void checkPreset(String path, Input field) {
    Optional<Text> broken =
        typedPreset(path, field)
            .filter(value -> !(value instanceof Boolean))
            .map(value -> value instanceof Map<?, ?> map ? map.values() : value)
            .flatMap(
                value -> new InputLimits(field, ContractFile::shown).brokenBy(field.type(), value))
            .map(InputLimits.BrokenLimit::message);
    if (broken.isPresent()) {
      throw invalid(Text.join(": ", path, broken.get()));
    }
  }

  private static Object value(String path, Input field, ValueType type, @Nullable Object json) {
    Optional<?> value =
        switch (type) {
          case ValueType.Text _, ValueType.Secret _ ->
              text(json).map(text -> word(path, field, text));
          case ValueType.Int _ -> number(json).flatMap(DeclaredValues::whole);
          case ValueType.Real _ -> number(json).map(Values::real);
          case ValueType.Bool _ -> Optional.ofNullable(json).filter(Boolean.class::isInstance);
          case ValueType.Span _ -> text(json).flatMap(DurationText::parse).map(Duration::toString);
          case ValueType.Moment _ -> text(json).flatMap(MomentText::parse).map(Instant::toString);
          case ValueType.Dyn _ ->
              Optional.ofNullable(json).flatMap(Values::fromCel).map(Values::toJson);
          case ValueType.Maybe maybe -> Optional.of(value(path, field, maybe.of(), json));
          case ValueType.Structure _ -> Optional.of(record(path, field.fields(), json));
          case ValueType.Listing list when json instanceof List<?> items ->
              Optional.of(items.stream().map(item -> part(path, field, list.of(), item)).toList());
          case ValueType.Mapping map when json instanceof Map<?, ?> entries -> {
            SortedMap<String, @Nullable Object> values = new TreeMap<>();
            entries.forEach(
                (key, item) -> values.put(String.valueOf(key), part(path, field, map.of(), item)));
            yield Optional.of(values);
          }
          case ValueType.Listing _, ValueType.Mapping _ -> Optional.empty();
        };
    return value.orElseThrow(() -> wrongType(path, type.word()));
  }

  private static @Nullable Object part(
      String path, Input field, ValueType type, @Nullable Object json) {
    return json == null && type.takesNull() ? null : value(path + "[]", field, type, json);
  }

  private static String word(String path, Input field, String text) {
    if (!field.words().isEmpty() && !field.words().contains(text)) {
      throw invalid(Text.of("declared.not-one-of", path, String.join(", ", field.words())));
    }
    return text;
  }

  private static Optional<String> text(@Nullable Object json) {
    return json instanceof String text ? Optional.of(text) : Optional.empty();
  }

  private static Optional<Number> number(@Nullable Object json) {
    return json instanceof Number number && Double.isFinite(number.doubleValue())
        ? Optional.of(number)
        : Optional.empty();
  }

  /** Some languages write 3 as {@code 3.0}. */
  private static Optional<Long> whole(Number number) {
    BigDecimal exact = new BigDecimal(number.toString());
    return Optional.of(exact.longValue())
        .filter(whole -> BigDecimal.valueOf(whole).compareTo(exact) == 0);
  }

  private static RunbookException wrongType(String path, String type) {
    return invalid(Text.of("declared.wrong-type", path, type));
  }

  private static RunbookException invalid(Text message) {
    return new RunbookException(RunbookError.INPUT_INVALID, message);
  }
}
