package dev.tasuki.sdk.processor;

import dev.tasuki.sdk.Field;
import dev.tasuki.sdk.Json;
import dev.tasuki.sdk.processor.FieldType.Kind;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Checks that the name and the {@link Field} annotation of a field fit its type. */
final class FieldCheck {
  /** Skips quoted text and character classes, and captures what Java knows but RE2 does not. */
  private static final Pattern NOT_RE2 =
      Pattern.compile(
          "\\\\Q.*?\\\\E|\\\\[pPx]\\{\\w+}|(\\\\[1-9kGZRXhHu]|\\(\\?(?:<?[=!]|>)|[*+?}]\\+)|\\\\.|\\[(?:\\\\[^u]|[^]\\\\])*]");

  private final RecordField field;
  private final Kind kind;

  private FieldCheck(RecordField field) {
    this.field = field;
    this.kind = field.type().kind();
  }

  static void check(RecordField field) {
    FieldCheck check = new FieldCheck(field);
    check.require(
        field.name().matches("[A-Za-z][A-Za-z0-9_]*") && !field.name().equals("in"),
        "Expressions cannot use this name. Use ASCII letters and digits, and avoid the keyword \"in\".");
    check.strings();
    Optional<BigDecimal> min = check.bound(Field::min);
    Optional<BigDecimal> max = check.bound(Field::max);
    check.require(
        min.isEmpty() || max.isEmpty() || min.get().compareTo(max.get()) <= 0,
        "min is greater than max.");
    field.defaultValue().ifPresent(check::defaultValue);
  }

  private void strings() {
    String pattern = field.text(Field::pattern);
    boolean plain = kind == Kind.STRING && field.type().constants().isEmpty();
    require(
        plain
            || (pattern.isEmpty()
                && !field.secret()
                && field.oneOf().equals(field.type().constants())),
        "pattern, oneOf and secret apply only to a String.");
    try {
      Pattern.compile(pattern);
    } catch (PatternSyntaxException e) {
      throw new Mistake(
          field.element(),
          "The pattern \"" + pattern + "\" is invalid: " + e.getDescription() + ".");
    }
    NOT_RE2
        .matcher(pattern)
        .results()
        .forEach(part ->
            require(
                part.group(1) == null,
                "The pattern uses \"" + part.group() + "\", which RE2 does not support."));
  }

  private Optional<BigDecimal> bound(Function<Field, String> which) {
    String text = field.text(which);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          switch (kind) {
            case INT -> BigDecimal.valueOf(Integer.parseInt(text));
            case LONG -> BigDecimal.valueOf(Long.parseLong(text));
            case STRING, LIST, MAP -> BigDecimal.valueOf(Integer.parseUnsignedInt(text));
            case DOUBLE -> new BigDecimal(text);
            case DURATION -> BigDecimal.valueOf(Json.of(text).as(Duration.class).toSeconds());
            case BOOL, TIMESTAMP, ANY, RECORD ->
                throw new Mistake(
                    field.element(),
                    "min and max apply only to a number, a duration, a string, a list or a map.");
          });
    } catch (IllegalArgumentException e) {
      throw new Mistake(
          field.element(),
          "The bound \""
              + text
              + "\" does not fit the type. Write it like "
              + (kind == Kind.DURATION ? "\"30s\"." : "\"10\"."));
    }
  }

  private void defaultValue(String text) {
    require(
        !field.optional(),
        "A field with a default is never absent. Remove Optional or defaultValue.");
    require(
        !field.secret(),
        "A secret cannot have a default. Put it under the plug-in's secrets in tasuki.yml.");
    boolean unquoted = kind == Kind.STRING || kind == Kind.DURATION || kind == Kind.TIMESTAMP;
    try {
      value(unquoted ? Json.of(text) : Json.parse(text));
    } catch (IllegalArgumentException e) {
      throw new Mistake(
          field.element(), "The default \"" + text + "\" does not fit the type. " + e.getMessage());
    }
  }

  private void value(Json value) {
    BigDecimal size = new BigDecimal(measure(field.type(), value).toString());
    String pattern = field.text(Field::pattern);
    require(
        bound(Field::min).orElse(size).compareTo(size) <= 0
            && bound(Field::max).orElse(size).compareTo(size) >= 0,
        "The default " + value + " is outside min and max.");
    require(
        pattern.isEmpty() || value.asString().matches(pattern),
        "The default " + value + " does not match the pattern.");
    requireOneOf(field.oneOf(), value);
  }

  /** Checks the type of a default, and returns what its bounds limit. */
  private Number measure(FieldType type, Json value) {
    requireOneOf(type.constants(), value);
    return switch (type.kind()) {
      case STRING -> value.asString().length();
      case BOOL -> value.asBoolean() ? 1 : 0;
      case INT -> value.asInt();
      case LONG -> value.asLong();
      case DOUBLE -> value.asDouble();
      case DURATION -> value.as(Duration.class).toSeconds();
      case TIMESTAMP -> value.as(Instant.class).getEpochSecond();
      case ANY -> 0;
      case LIST, MAP -> {
        var items = type.kind() == Kind.LIST ? value.asList() : value.asMap().values();
        items.forEach(item -> measure(type.item().orElseThrow(), item));
        yield items.size();
      }
      case RECORD -> {
        for (String name : value.asMap().keySet()) {
          require(
              type.field(name).isPresent(), "The default has the unknown field \"" + name + "\".");
        }
        for (RecordField inner : type.fields()) {
          if (inner.required() || !value.get(inner.name()).isNull()) {
            new FieldCheck(inner).value(value.get(inner.name()));
          }
        }
        yield 0;
      }
    };
  }

  private void requireOneOf(List<String> words, Json value) {
    require(
        words.isEmpty() || words.contains(value.asString()),
        "The default " + value + " is not one of " + words + ".");
  }

  private void require(boolean condition, String message) {
    if (!condition) {
      throw new Mistake(field.element(), message);
    }
  }
}
