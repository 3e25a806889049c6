package dev.tasuki.runbook.input;

import dev.tasuki.catalogue.value.AnswerCompletion;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.type.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The output that a responder enters after doing a step manually.
 *
 * @param fields the types of the output fields, by name; dynamic if unknown
 * @param open whether additional fields are allowed
 */
public record FilledAnswer(SortedMap<String, ValueType> fields, boolean open) {
  private static final Pattern PATH = Pattern.compile("result((?:\\.[a-zA-Z_]\\w*)+)");

  /** Of a step that gives its whole answer. */
  public static FilledAnswer whole(ValueType output) {
    SortedMap<String, ValueType> fields = new TreeMap<>();
    if (output instanceof ValueType.Structure structure) {
      structure.fields().forEach(field -> fields.put(field.name(), field.type()));
      return new FilledAnswer(fields, false);
    }
    return new FilledAnswer(fields, true);
  }

  /** Of a step that keeps only what it names; where that is a field of the answer, of its type. */
  public static FilledAnswer kept(SortedMap<String, Expression> keep, ValueType output) {
    SortedMap<String, ValueType> fields = new TreeMap<>();
    keep.forEach((name, expression) -> fields.put(name, typeOf(expression.text(), output)));
    return new FilledAnswer(fields, false);
  }

  private static ValueType typeOf(String expression, ValueType output) {
    Matcher path = PATH.matcher(expression.strip());
    ValueType type = path.matches() ? output : new ValueType.Dyn();
    if (path.matches()) {
      for (String name : path.group(1).substring(1).split("\\.", -1)) {
        type = fieldType(type, name);
      }
    }
    return type;
  }

  /** {@code Dyn} where there is no such field. */
  static ValueType fieldType(ValueType type, String name) {
    return type instanceof ValueType.Structure structure
        ? structure.fields().stream()
            .filter(field -> field.name().equals(name))
            .map(ValueType.Field::type)
            .findFirst()
            .orElse(new ValueType.Dyn())
        : new ValueType.Dyn();
  }

  /** The same with text as values of the fields' types. */
  public SortedMap<String, Object> typed(SortedMap<String, Object> given) {
    SortedMap<String, Object> typed = new TreeMap<>(given);
    typed.replaceAll((name, value) -> TypedText.read(type(name), value));
    return typed;
  }

  public ValueType type(String name) {
    return fields.getOrDefault(name, new ValueType.Dyn());
  }

  /** Everything that is wrong with typed fields, those that are missing included. */
  public List<Text> complaints(SortedMap<String, Object> given, List<String> needed) {
    List<Text> complaints = new ArrayList<>();
    for (String name : needed) {
      if (!given.containsKey(name)) {
        complaints.add(Text.of("by-hand.field-missing", name, name, type(name).word()));
      }
    }
    given.forEach((name, value) -> {
      if (!open && !fields.containsKey(name)) {
        complaints.add(
            Text.of("by-hand.unknown-field", InputFit.shown(name))
                .then(NearestName.hint(name, fields.keySet(), Text.of("known.fields"))));
        return;
      }
      AnswerCompletion.complete(type(name), new TreeMap<>(), value)
          .flaws()
          .forEach(flaw ->
              complaints.add(
                  flaw.path().isEmpty()
                      ? Text.of("answer.given-field", name, flaw.message())
                      : Text.of("answer.given-field-at", name, flaw.path(), flaw.message())));
    });
    return complaints;
  }
}
