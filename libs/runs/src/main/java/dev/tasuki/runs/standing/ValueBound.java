package dev.tasuki.runs.standing;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.google.common.primitives.Doubles;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The values that a standing approval allows for one parameter or input. */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
@JsonSubTypes({
  @JsonSubTypes.Type(value = ValueBound.Anything.class, name = "any"),
  @JsonSubTypes.Type(value = ValueBound.OneOf.class, name = "one-of"),
  @JsonSubTypes.Type(value = ValueBound.Between.class, name = "between")
})
public sealed interface ValueBound {
  /** Allows every value, and none. */
  record Anything() implements ValueBound {}

  /** Texts stand as they are, and other values as JSON. Without any, the value must be absent. */
  record OneOf(List<String> values) implements ValueBound {
    public OneOf {
      values = List.copyOf(values);
    }
  }

  /** Allows the numbers from one to the other, including both. */
  record Between(long least, long most) implements ValueBound {}

  static ValueBound exactly(Optional<?> value) {
    return new OneOf(value.map(ValueBound::written).stream().toList());
  }

  /** Reads {@code *}, {@code 1..5} or {@code a,b}. */
  static ValueBound parse(String typed) {
    String text = typed.strip();
    if (text.equals("*")) {
      return new Anything();
    }
    Matcher range = Pattern.compile("(-?\\d{1,15})\\s*\\.\\.\\s*(-?\\d{1,15})").matcher(text);
    if (range.matches() && Long.parseLong(range.group(1)) <= Long.parseLong(range.group(2))) {
      return new Between(Long.parseLong(range.group(1)), Long.parseLong(range.group(2)));
    }
    List<String> listed = Stream.of(text.split("[,、，]", -1)).map(String::strip).toList();
    if (text.contains("*") || text.contains("..") || (listed.size() > 1 && listed.contains(""))) {
      throw new RunbookException(
          RunbookError.USAGE_WRONG, Text.of("standing.bound.invalid", ShortText.of(text, 100)));
    }
    return new OneOf(listed.stream().distinct().toList());
  }

  static String written(Object value) {
    return value instanceof String text ? text : Json.write(value);
  }

  /** A list is allowed if all its items are. An empty one may mean "all", so it must be listed. */
  default boolean allows(Optional<?> given) {
    if (given.isEmpty()) {
      return this instanceof Anything || equals(exactly(given));
    }
    Object value = given.get();
    if (value instanceof List<?> items
        && !items.isEmpty()
        && items.stream().allMatch(item -> allows(Optional.ofNullable(item)))) {
      return true;
    }
    return switch (this) {
      case Anything _ -> true;
      case OneOf listed -> listed.values.contains(written(value));
      case Between range ->
          value instanceof Number number
              && number.doubleValue() >= range.least
              && number.doubleValue() <= range.most;
    };
  }

  /** Whether some value, or the absence of one, keeps both bounds. */
  default boolean overlaps(ValueBound other) {
    return switch (this) {
      case Anything _ -> true;
      case OneOf listed when other instanceof OneOf too ->
          equals(other) || !Collections.disjoint(listed.values, too.values);
      case Between range when other instanceof Between too ->
          range.least <= too.most && too.least <= range.most;
      case Between _ when other instanceof OneOf listed ->
          listed.values.stream().anyMatch(it -> allows(Optional.ofNullable(Doubles.tryParse(it))));
      case OneOf _, Between _ -> other.overlaps(this);
    };
  }

  default boolean varies() {
    return !(this instanceof OneOf listed) || listed.values.size() > 1;
  }

  default Text inWords() {
    return switch (this) {
      case Anything _ -> Text.of("standing.bound.any");
      case OneOf listed when listed.values.isEmpty() -> Text.of("standing.bound.absent");
      case OneOf listed ->
          Text.literal(listed.values.stream().map(Json::write).collect(Collectors.joining(", ")));
      case Between range -> Text.of("standing.bound.between", range.least, range.most);
    };
  }
}
