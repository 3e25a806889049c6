package dev.tasuki.runs.view.asked;

import dev.tasuki.runs.view.parts.AskedField;
import dev.tasuki.runs.view.parts.OpenForm;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * An open form, or work for a user.
 *
 * @param checklist every item of which is ticked in an answer
 */
public record FormCard(
    String headline, List<FieldLine> fields, List<String> checklist, List<CardRow> rows)
    implements AskedCard {
  /**
   * A field, for a front end that lists it and has no input for it.
   *
   * @param type and whether it may be left out
   * @param about its description, choices and default; may be empty
   */
  public record FieldLine(String name, String type, String about) {}

  /**
   * The card of one form.
   *
   * @param times rewrites the times in a sentence, which are in UTC, for the reader
   */
  public static FormCard of(OpenForm form, Locale language, UnaryOperator<String> times) {
    CardRows rows = new CardRows(language, times);
    rows.add(CardRow.Place.DECISION, "who", ChangeWords.anyOf(form.who(), language));
    form.expires().ifPresent(at -> rows.add(CardRow.Place.DECISION, "until", at));
    return new FormCard(
        form.promptText().in(language, times),
        form.fields().stream().map(field -> line(field, language)).toList(),
        form.checklist(),
        rows.list());
  }

  private static FieldLine line(AskedField field, Locale language) {
    List<String> about = new ArrayList<>();
    if (!field.descriptionText().isEmpty()) {
      about.add(field.descriptionText().in(language));
    }
    if (!field.choices().isEmpty()) {
      about.add(Text.of("asked.field.choices", shown(field.choices())).in(language));
    }
    if (!field.preset().isEmpty()) {
      about.add(Text.of("asked.field.preset", shown(field.preset())).in(language));
    }
    return new FieldLine(
        field.name(),
        field.required()
            ? field.type()
            : Text.of("asked.field.optional", field.type()).in(language),
        String.join("; ", about));
  }

  private static String shown(List<Object> values) {
    return values.stream()
        .map(value -> value instanceof String text ? text : Json.write(value))
        .collect(Collectors.joining(", "));
  }
}
