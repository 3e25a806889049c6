package dev.tasuki.starter.text;

import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.ParameterType;
import dev.tasuki.runs.view.parts.AskedField;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.type.FileReference;
import dev.tasuki.values.type.ListText;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The values of parameters as users type and read them in forms, in Slack and in the console. */
public final class ParameterText {
  /**
   * The characters that Japanese keyboards produce for a hyphen. After kana, the first of them is
   * part of the word.
   */
  private static final Pattern HYPHENS =
      Pattern.compile("(?<![^\\x00-\\x7F])[ー−‐]+(?=[A-Za-z0-9])");

  private ParameterText() {}

  /** The fields of a run's form. */
  public static List<Parameter> of(OpenForm form, Locale language) {
    return form.fields().stream().map(field -> parameter(field, language)).toList();
  }

  /**
   * The value of a field that a form has shown. A field shows its default, so a text or a list that
   * is cleared is empty. Any other empty field gives no value.
   */
  public static Optional<Object> read(Parameter parameter, String typed) {
    boolean list = parameter.type() == ParameterType.LIST;
    String text = tidy(parameter, typed);
    if (list ? text.isBlank() : text.isEmpty()) {
      boolean canBeEmpty = list || (isFreeText(parameter) && parameter.choices().isEmpty());
      if (!canBeEmpty || parameter.defaultValue().isEmpty()) {
        return Optional.empty();
      }
    }
    return Optional.of(list ? ListText.read(text) : text);
  }

  /** What the field of this value holds. */
  public static String write(Parameter parameter, Object value) {
    List<String> texts = texts(parameter, value);
    if (parameter.type() != ParameterType.LIST) {
      return String.join("\n", texts);
    }
    return texts.isEmpty() && parameter.defaultValue().isEmpty() ? "[]" : ListText.write(texts);
  }

  private static boolean isFreeText(Parameter parameter) {
    return itemType(parameter) == ParameterType.STRING || itemType(parameter) == ParameterType.TEXT;
  }

  /** Reads {@code ５分} as {@code 5m}; free text stays as it is. */
  public static String tidy(Parameter parameter, String typed) {
    if (isFreeText(parameter) || FileReference.parse(typed).isPresent()) {
      return typed;
    }
    String narrow = narrow(typed).strip();
    return itemType(parameter) == ParameterType.DURATION
        ? narrow
            .replace("時間", "h")
            .replaceAll("日間?", "d")
            .replaceAll("分間?", "m")
            .replaceAll("秒間?", "s")
        : narrow;
  }

  /** Japanese keyboards type letters, digits and signs in full width, which no name has. */
  public static String narrow(String text) {
    StringBuilder narrow = new StringBuilder();
    text.codePoints()
        .map(point -> point >= '！' && point <= '～' ? point - ('！' - '!') : point)
        .forEach(narrow::appendCodePoint);
    return HYPHENS.matcher(narrow).replaceAll(found -> "-".repeat(found.group().length()));
  }

  public static ParameterType itemType(Parameter parameter) {
    return parameter.type() == ParameterType.LIST
        ? parameter.of().orElse(ParameterType.STRING)
        : parameter.type();
  }

  /** One text for each item of a list, or for the single value. */
  public static List<String> texts(Parameter parameter, Object value) {
    List<?> items =
        switch (value) {
          case List<?> list -> list;
          case String text when parameter.type() == ParameterType.LIST -> ListText.read(text);
          default -> List.of(value);
        };
    return items.stream().map(item -> text(parameter, item)).toList();
  }

  public static String text(Parameter parameter, Object value) {
    String text =
        value instanceof Double number
            ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
            : value.toString();
    return itemType(parameter) == ParameterType.DURATION
        ? DurationText.parse(text)
            .filter(time -> time.toNanosPart() == 0)
            .map(DurationText::write)
            .orElse(text)
        : text;
  }

  private static Parameter parameter(AskedField field, Locale language) {
    List<ParameterType> types =
        Stream.of(field.type().split(" of ", -1))
            .map(word -> Json.convert(word, ParameterType.class))
            .toList();
    return new Parameter(
        field.name(),
        types.getFirst(),
        types.stream().skip(1).findFirst(),
        Optional.of(field.descriptionText().in(language)),
        !field.required(),
        field.preset().stream().findFirst(),
        field.choices(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /**
   * What stands below the field of a parameter.
   *
   * @param picked whether the value is picked from a menu or a calendar, and not typed
   */
  public static String hint(Parameter parameter, boolean picked, Locale language) {
    List<String> parts =
        new ArrayList<>(parameter.description().filter(text -> !text.isBlank()).stream().toList());
    String howToType = "dialog.parameter.hint." + parameter.type().word();
    if (!picked && Text.exists(howToType)) {
      parts.add(Text.of(howToType).in(language));
    }
    if (!picked && !parameter.choices().isEmpty()) {
      parts.add(String.join(", ", texts(parameter, parameter.choices())));
    }
    parameter
        .min()
        .ifPresent(min ->
            parts.add(Text.of("dialog.parameter.hint.min", text(parameter, min)).in(language)));
    parameter
        .max()
        .ifPresent(max ->
            parts.add(Text.of("dialog.parameter.hint.max", text(parameter, max)).in(language)));
    parameter
        .pattern()
        .ifPresent(
            pattern -> parts.add(Text.of("dialog.parameter.hint.pattern", pattern).in(language)));
    return String.join(" · ", parts);
  }
}
