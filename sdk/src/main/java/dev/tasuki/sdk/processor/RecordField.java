package dev.tasuki.sdk.processor;

import dev.tasuki.sdk.Field;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.lang.model.element.Element;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;

/** A component of an input or output record. */
record RecordField(VariableElement element, FieldType type, boolean optional) {
  static RecordField read(VariableElement element, List<Element> enclosing) {
    if (element.asType() instanceof DeclaredType declared
        && FieldType.is(declared, Optional.class.getName())
        && !declared.getTypeArguments().isEmpty()) {
      return new RecordField(
          element, FieldType.read(declared.getTypeArguments().get(0), element, enclosing), true);
    }
    return new RecordField(element, FieldType.read(element.asType(), element, enclosing), false);
  }

  String name() {
    return element.getSimpleName().toString();
  }

  /** Returns an element of {@link Field}, or an empty string. */
  String text(Function<Field, String> part) {
    return annotation().map(part).orElse("");
  }

  boolean target() {
    return annotation().filter(Field::target).isPresent();
  }

  boolean secret() {
    return annotation().filter(Field::secret).isPresent();
  }

  List<String> oneOf() {
    return annotation()
        .map(field -> List.of(field.oneOf()))
        .filter(words -> !words.isEmpty())
        .orElse(type.constants());
  }

  /** An empty string is a default too, if the author wrote it. */
  Optional<String> defaultValue() {
    return annotation()
        .filter(field -> WrittenValues.of(element, Field.class).containsKey("defaultValue"))
        .map(Field::defaultValue);
  }

  boolean required() {
    return !optional && defaultValue().isEmpty();
  }

  private Optional<Field> annotation() {
    return Optional.ofNullable(element.getAnnotation(Field.class));
  }
}
