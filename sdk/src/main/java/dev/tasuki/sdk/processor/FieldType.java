package dev.tasuki.sdk.processor;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/**
 * A Java type that a contract can describe.
 *
 * @param className of a record, without its package
 * @param item of a list or map
 * @param constants of an enum
 */
record FieldType(
    Kind kind,
    String className,
    Optional<FieldType> item,
    List<RecordField> fields,
    List<String> constants) {
  /** The kinds of type, with their words in a contract file and their names in Java. */
  enum Kind {
    STRING("string", "java.lang.String"),
    BOOL("bool", "java.lang.Boolean"),
    INT("int", "java.lang.Integer"),
    LONG("int", "java.lang.Long"),
    DOUBLE("double", "java.lang.Double"),
    DURATION("duration", "java.time.Duration"),
    TIMESTAMP("timestamp", "java.time.Instant"),
    ANY("any", "dev.tasuki.sdk.Json"),
    LIST("list", "java.util.List"),
    MAP("map", "java.util.Map"),
    RECORD("record", "");

    final String word;
    private final String javaName;

    Kind(String word, String javaName) {
      this.word = word;
      this.javaName = javaName;
    }
  }

  private static final Map<TypeKind, Kind> PRIMITIVES =
      Map.of(
          TypeKind.BOOLEAN,
          Kind.BOOL,
          TypeKind.INT,
          Kind.INT,
          TypeKind.LONG,
          Kind.LONG,
          TypeKind.DOUBLE,
          Kind.DOUBLE);

  /**
   * Reads the type of a field.
   *
   * @param at where to report a mistake
   * @param enclosing the records that contain this field
   */
  static FieldType read(TypeMirror type, Element at, List<Element> enclosing) {
    Kind primitive = PRIMITIVES.get(type.getKind());
    if (primitive != null) {
      return of(primitive, Optional.empty());
    }
    if (type.getKind() == TypeKind.ERROR) {
      throw new Mistake(at, "The type " + type + " cannot be found. Is an import missing?");
    }
    if (!(type instanceof DeclaredType declared)) {
      throw unsupported(type, at);
    }
    TypeElement element = (TypeElement) declared.asElement();
    if (element.getKind() == ElementKind.RECORD) {
      return record(element, at, enclosing);
    }
    if (element.getKind() == ElementKind.ENUM) {
      return enumeration(element, at);
    }
    Kind kind =
        Stream.of(Kind.values())
            .filter(one -> is(type, one.javaName))
            .findFirst()
            .orElseThrow(() -> unsupported(type, at));
    if (kind != Kind.LIST && kind != Kind.MAP) {
      return of(kind, Optional.empty());
    }
    List<? extends TypeMirror> arguments = declared.getTypeArguments();
    if (arguments.isEmpty() || (kind == Kind.MAP && !is(arguments.get(0), Kind.STRING.javaName))) {
      throw unsupported(type, at);
    }
    return of(kind, Optional.of(read(arguments.get(arguments.size() - 1), at, enclosing)));
  }

  static boolean is(TypeMirror type, String className) {
    return type instanceof DeclaredType declared
        && declared.asElement().toString().equals(className);
  }

  Optional<RecordField> field(String name) {
    return fields.stream().filter(field -> field.name().equals(name)).findFirst();
  }

  private static FieldType of(Kind kind, Optional<FieldType> item) {
    return new FieldType(kind, "", item, List.of(), List.of());
  }

  private static FieldType enumeration(TypeElement type, Element at) {
    List<String> constants =
        type.getEnclosedElements().stream()
            .filter(member -> member.getKind() == ElementKind.ENUM_CONSTANT)
            .map(member -> member.getSimpleName().toString())
            .toList();
    if (constants.isEmpty()) {
      throw new Mistake(at, "The enum " + type + " has no constants, so no value is possible.");
    }
    return new FieldType(Kind.STRING, "", Optional.empty(), List.of(), constants);
  }

  private static FieldType record(TypeElement type, Element at, List<Element> enclosing) {
    if (!type.getTypeParameters().isEmpty()) {
      throw new Mistake(
          at, "The record " + type + " has type parameters. Declare a record with concrete types.");
    }
    if (enclosing.contains(type)) {
      throw new Mistake(
          at, "The record " + type + " contains itself. Use a flat list, or the type Json.");
    }
    List<Element> path = new ArrayList<>(enclosing);
    path.add(type);
    // Java 17 loses the annotations of components that it reads from a class file, but not of
    // fields.
    List<RecordField> fields =
        ElementFilter.fieldsIn(type.getEnclosedElements()).stream()
            .filter(field -> !field.getModifiers().contains(Modifier.STATIC))
            .map(field -> RecordField.read(field, path))
            .toList();
    return new FieldType(Kind.RECORD, className(type), Optional.empty(), fields, List.of());
  }

  private static String className(TypeElement type) {
    return (type.getEnclosingElement() instanceof TypeElement outer ? className(outer) + "." : "")
        + type.getSimpleName();
  }

  private static Mistake unsupported(TypeMirror type, Element at) {
    return new Mistake(
        at,
        "The type "
            + type
            + " is not supported here. Use String, boolean, int, long, double,"
            + " Duration, Instant, Json, an enum, a record, List<T> or Map<String, T>."
            + " Only a whole field can be an Optional<T>.");
  }
}
