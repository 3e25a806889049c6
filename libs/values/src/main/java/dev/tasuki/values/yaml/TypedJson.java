package dev.tasuki.values.yaml;

import dev.tasuki.values.type.MomentText;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Nothing;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Converts YAML to JSON for an expected type. Strings keep their spelling: YAML would read {@code
 * 1.30}, {@code 0012} and {@code 83e20} as numbers, which print differently.
 */
public final class TypedJson {
  private static final ValueType ANYTHING = new ValueType.Dyn();

  private TypedJson() {}

  /** As {@link YamlNode#toJson}, for a place that wants this type. */
  public static Object of(YamlNode node, ValueType wanted) {
    if (wanted instanceof ValueType.Maybe maybe) {
      return of(node, maybe.of());
    }
    return switch (node) {
      case Scalar scalar -> scalar(scalar, wanted);
      case Nothing nothing -> YamlNode.toJson(nothing);
      case Listing list -> {
        ValueType item = wanted instanceof ValueType.Listing listing ? listing.of() : ANYTHING;
        List<Object> items = new ArrayList<>();
        list.items().stream()
            .filter(one -> !(one instanceof Nothing))
            .forEach(one -> items.add(of(one, item)));
        yield Collections.unmodifiableList(items);
      }
      case Mapping map -> {
        SortedMap<String, Object> entries = new TreeMap<>();
        map.entries().stream()
            .filter(entry -> !(entry.value() instanceof Nothing))
            .forEach(entry -> entries.put(entry.name(), of(entry.value(), inside(wanted, entry))));
        yield Collections.unmodifiableSortedMap(entries);
      }
    };
  }

  private static ValueType inside(ValueType wanted, Entry entry) {
    return switch (wanted) {
      case ValueType.Mapping map -> map.of();
      case ValueType.Structure structure ->
          structure.fields().stream()
              .filter(field -> field.name().equals(entry.name()))
              .map(ValueType.Field::type)
              .findFirst()
              .orElse(ANYTHING);
      default -> ANYTHING;
    };
  }

  private static Object scalar(Scalar scalar, ValueType wanted) {
    return switch (wanted) {
      case ValueType.Text _, ValueType.Secret _ ->
          losesLetters(scalar) ? scalar.text() : scalar.value();
      case ValueType.Moment _ when scalar.value() instanceof String text -> MomentText.iso(text);
      // One item, written without its list.
      case ValueType.Listing list -> scalar(scalar, list.of());
      default -> scalar.value();
    };
  }

  /**
   * Converts a node for comparison with a value. Where the value is a string, the scalar is taken
   * as written, quoted or not.
   */
  public static Object like(YamlNode node, Optional<Object> value) {
    return switch (node) {
      case Scalar scalar -> value.orElse("") instanceof String ? scalar.text() : scalar.value();
      case Nothing nothing -> YamlNode.toJson(nothing);
      case Listing list -> {
        List<?> others = value.orElse("") instanceof List<?> items ? items : List.of();
        List<Object> items = new ArrayList<>();
        for (int i = 0; i < list.items().size(); i++) {
          Optional<Object> other = Optional.ofNullable(i < others.size() ? others.get(i) : null);
          items.add(like(list.items().get(i), other));
        }
        yield Collections.unmodifiableList(items);
      }
      case Mapping map -> {
        Map<?, ?> others = value.orElse("") instanceof Map<?, ?> entries ? entries : Map.of();
        SortedMap<String, Object> entries = new TreeMap<>();
        for (Entry entry : map.entries()) {
          Optional<Object> other = Optional.ofNullable(others.get(entry.name()));
          entries.put(entry.name(), like(entry.value(), other));
        }
        yield Collections.unmodifiableSortedMap(entries);
      }
    };
  }

  /** Whether some type makes another value of the node than {@link YamlNode#toJson} does. */
  public static boolean dependsOnType(YamlNode node) {
    return switch (node) {
      case Scalar scalar ->
          losesLetters(scalar)
              || (scalar.value() instanceof String text && !MomentText.iso(text).equals(text));
      case Nothing _ -> false;
      case Listing list -> list.items().stream().anyMatch(TypedJson::dependsOnType);
      case Mapping map -> map.entries().stream().anyMatch(entry -> dependsOnType(entry.value()));
    };
  }

  /** Whether the parsed value prints differently from the source text, as {@code 1.30} does. */
  public static boolean losesLetters(Scalar scalar) {
    return !String.valueOf(scalar.value()).equals(scalar.text());
  }
}
