package dev.tasuki.starter.slack.dialog;

import dev.tasuki.configuration.policy.People;
import dev.tasuki.slack.blockkit.Block;
import dev.tasuki.slack.blockkit.InputElement;
import dev.tasuki.starter.slack.dialog.IncidentCommands.Field;
import dev.tasuki.starter.slack.dialog.IncidentCommands.Form;
import dev.tasuki.starter.slack.dialog.IncidentCommands.Kind;
import dev.tasuki.starter.slack.dialog.IncidentCommands.Scene;
import dev.tasuki.values.message.ShortText;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the fields of one command from a typed line or from its window, and makes that window. */
record IncidentForm(Form form, Scene scene) {
  private static final int LONGEST = 2_000;

  /** Words fill the fields in their order, and the first text takes the rest as it was typed. */
  Map<String, String> typed(String line) {
    Map<String, String> values = new TreeMap<>();
    String rest = line;
    for (Field field : form.fields()) {
      if (rest.isEmpty()) {
        break;
      }
      String[] parts =
          field.kind() == Kind.TEXT ? new String[] {rest} : IncidentDialog.firstWord(rest);
      values.put(field.name(), meant(field, parts[0]));
      rest = parts.length > 1 ? parts[1] : "";
    }
    if (!rest.isEmpty()) {
      throw Declined.usage("dialog.incident.too-much", form.name(), rest);
    }
    return values;
  }

  Map<String, String> sent() {
    Map<String, String> values = new TreeMap<>();
    for (Field field : form.fields()) {
      String value = scene.asked().request().field(field.name());
      if (!value.isEmpty()) {
        values.put(field.name(), meant(field, value));
      }
    }
    return values;
  }

  boolean complete(Map<String, String> values) {
    return form.fields().stream()
        .allMatch(field -> !field.required() || values.containsKey(field.name()));
  }

  /** With what was typed so far. */
  List<Block> inputs(Map<String, String> values) {
    return form.fields().stream()
        .<Block>map(field ->
            Block.Input.of(
                    field.name(),
                    scene.asked().text("dialog.incident.field." + field.name()),
                    element(field, values.getOrDefault(field.name(), "")))
                .optionalIf(!field.required()))
        .toList();
  }

  private InputElement element(Field field, String value) {
    return switch (field.kind()) {
      case WORD -> InputElement.line(ShortText.of(value, LONGEST)).with("max_length", LONGEST);
      case TEXT ->
          InputElement.line(ShortText.of(value, LONGEST))
              .with("max_length", LONGEST)
              .with("multiline", true);
      case TIME -> InputElement.of("datetimepicker");
      case CHOICE -> menu(choices(field), value);
      case PERSON -> menu(IncidentCommands.plain(names(false)), value);
      case ADDRESSEE -> menu(IncidentCommands.plain(names(true)), value);
    };
  }

  /** What does not fit into a menu is typed. */
  static InputElement menu(SequencedMap<String, String> choices, String chosen) {
    if (choices.isEmpty()
        || choices.size() > InputElement.MOST_OPTIONS
        || !choices.keySet().stream().allMatch(InputElement.Option::fits)) {
      return InputElement.line(chosen);
    }
    return InputElement.among(
        "static_select",
        choices.entrySet().stream()
            .map(one -> InputElement.Option.of(one.getValue(), one.getKey()))
            .toList(),
        List.of(chosen));
  }

  private List<String> names(boolean groups) {
    People people = scene.configuration().people();
    return Stream.concat(
            people.members().keySet().stream(),
            people.groups().keySet().stream().filter(_ -> groups))
        .toList();
  }

  private SequencedMap<String, String> choices(Field field) {
    SequencedMap<String, String> choices = field.choices().apply(scene);
    if (choices.isEmpty()) {
      throw Declined.usage("dialog.incident.nothing", scene.view().id(), form.name());
    }
    return choices;
  }

  private String meant(Field field, String typed) {
    String word = TypedCommand.narrow(typed);
    return switch (field.kind()) {
      case TEXT, TIME, WORD -> typed;
      case CHOICE -> {
        Set<String> choices = choices(field).keySet();
        yield choices.stream()
            .filter(one -> one.equalsIgnoreCase(word) || one.equals("SEV" + word))
            .findFirst()
            .orElseThrow(
                () -> Declined.usage("dialog.incident.choice", typed, String.join(", ", choices)));
      }
      // In Slack users write an @ before a person too.
      case PERSON, ADDRESSEE -> {
        String name = word.toLowerCase(Locale.ROOT);
        String bare = name.replaceFirst("^@", "");
        yield !names(true).contains(name) && names(false).contains(bare) ? bare : name;
      }
    };
  }
}
