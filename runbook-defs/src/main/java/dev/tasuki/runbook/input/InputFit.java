package dev.tasuki.runbook.input;

import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.catalogue.value.InputLimits;
import dev.tasuki.catalogue.value.InputLimits.LimitKind;
import dev.tasuki.values.json.ExactNumbers;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.ShortText;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.type.MomentText;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.Values;
import dev.tasuki.values.type.VisibleText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Validates a JSON value against an input's type and bounds. */
final class InputFit {
  private static final int SHOWN = 80;

  private final ContractSchema.Input input;
  private final List<Text> complaints = new ArrayList<>();

  InputFit(ContractSchema.Input input) {
    this.input = input;
  }

  List<Text> complaints(Object value) {
    fits(value, input.type());
    return List.copyOf(complaints);
  }

  private void fits(@Nullable Object value, ValueType type) {
    if (value == null) {
      if (!type.takesNull()) {
        complaints.add(Text.of("input.given-null", input.name()));
      }
      return;
    }
    switch (type) {
      case ValueType.Text _ when value instanceof String -> limits(type, value);
      case ValueType.Secret _ when value instanceof String text && text.startsWith("secret:") ->
          limits(type, value);
      case ValueType.Int _ when value instanceof Long || value instanceof Integer ->
          limits(type, value);
      case ValueType.Real _
          when value instanceof Number number && ExactNumbers.isLarge(Values.real(number)) ->
          complaints.add(Text.of("input.given-digits", input.name(), shown(value)));
      case ValueType.Real _ when value instanceof Number -> limits(type, value);
      case ValueType.Bool _ when value instanceof Boolean -> {}
      case ValueType.Span _
          when value instanceof String text && DurationText.parse(text).isPresent() ->
          limits(type, value);
      case ValueType.Moment _
          when value instanceof String text && MomentText.parse(text).isPresent() -> {}
      case ValueType.Listing list when value instanceof List<?> items -> {
        items.forEach(item -> fits(item, list.of()));
        limits(type, items);
      }
      case ValueType.Mapping map when value instanceof Map<?, ?> entries -> {
        entries.values().forEach(entry -> fits(entry, map.of()));
        limits(type, entries.values());
      }
      case ValueType.Structure _ when value instanceof Map<?, ?> fields -> fields(fields);
      case ValueType.Maybe maybe -> fits(value, maybe.of());
      case ValueType.Dyn _ -> {}
      case ValueType.Secret _ -> complaints.add(Text.of("input.secret.literal", input.name()));
      case ValueType.Text _,
          ValueType.Int _,
          ValueType.Real _,
          ValueType.Bool _,
          ValueType.Span _,
          ValueType.Moment _,
          ValueType.Listing _,
          ValueType.Mapping _,
          ValueType.Structure _ ->
          complaints.add(
              input.example().isEmpty()
                  ? Text.of("input.given-type", input.name(), shown(value), type.word())
                  : Text.of(
                      "input.given-type-example",
                      input.name(),
                      shown(value),
                      type.word(),
                      input.example()));
    }
  }

  private void fields(Map<?, ?> given) {
    given.forEach((name, value) ->
        input
            .field(String.valueOf(name))
            .ifPresentOrElse(
                field -> complaints.addAll(new InputFit(field).complaints(value)),
                () ->
                    complaints.add(
                        Text.of("field.unknown", input.name(), shown(String.valueOf(name))))));
    for (ContractSchema.Input field : input.fields()) {
      if (field.required() && !given.containsKey(field.name())) {
        complaints.add(
            Text.of(
                "input.needs-field",
                input.name(),
                field.name(),
                Text.ofContract(field.description())));
      }
    }
  }

  private void limits(ValueType type, Object value) {

    new InputLimits(input, InputFit::shown)
        .brokenBy(type, value)
        .map(broken ->
            broken.kind() == LimitKind.PATTERN
                ? broken.message().then(Text.of("input.given-example", input.example()))
                : broken.message())
        .ifPresent(complaints::add);
  }

  static String shown(Object value) {
    String text = value instanceof String plain ? VisibleText.of(plain) : Json.write(value);
    return ShortText.of(text, SHOWN);
  }
}
