package dev.tasuki.sdk.processor;

import dev.tasuki.sdk.Action;
import dev.tasuki.sdk.processor.FieldType.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/** Checks that a change can fill the inputs of its undo. */
final class UndoCheck {
  private UndoCheck() {}

  /** Returns the name of the undo, if the action has one. */
  static Optional<String> undoOf(ActionClass change, ProcessingEnvironment environment) {
    TypeElement at = change.element();
    Object written = WrittenValues.of(at, Action.class).get("undo");
    if (!change.changes()
        || written == null
        || (written instanceof TypeMirror none && none.getKind() == TypeKind.VOID)) {
      return Optional.empty();
    }
    if (!(written instanceof DeclaredType type)
        || type.asElement().getAnnotation(Action.class) == null) {
      throw new Mistake(at, "The undo must be a class that has @Action and implements Change.");
    }
    if (type.asElement().equals(at)) {
      throw new Mistake(
          at,
          "A change cannot be its own undo, because it would get the same input again. Write a second action.");
    }
    if (!change.declared().undoNotNeeded().isEmpty()) {
      throw new Mistake(at, "Set either undo or undoNotNeeded, but not both.");
    }
    ActionClass undo = ActionClass.read((TypeElement) type.asElement(), environment);
    if (!undo.changes()) {
      throw new Mistake(at, "The undo " + type + " only reads. It must implement Change.");
    }
    Action.Target target = undo.declared().target();
    if (target != Action.Target.NONE && target != change.declared().target()) {
      throw new Mistake(
          at, "The undo needs the target " + target + ", so this change must declare it too.");
    }
    undo.input().fields().forEach(wanted -> requireFilled(change, wanted));
    return Optional.of(undo.declared().name());
  }

  private static void requireFilled(ActionClass change, RecordField wanted) {
    List<RecordField> sources =
        Stream.of(change.input(), change.output())
            .flatMap(record -> record.field(wanted.name()).stream())
            .toList();
    String subject = "The undo's input \"" + wanted.name() + "\" ";
    if (sources.size() > 1) {
      throw new Mistake(
          change.element(),
          subject + "is both in this change's input and in its output. Rename one of them.");
    }
    if (sources.isEmpty() && wanted.required()) {
      throw new Mistake(
          change.element(),
          subject + "cannot be filled. Add a field of that name to this change's input or output.");
    }
    if (!sources.isEmpty() && !fills(sources.get(0), wanted)) {
      throw new Mistake(
          change.element(),
          subject
              + "("
              + wanted.element().asType()
              + ") cannot take every value of this change's field ("
              + sources.get(0).element().asType()
              + "). Give both the same type, oneOf and secret.");
    }
  }

  private static boolean fills(RecordField given, RecordField wanted) {
    return !(given.optional() && wanted.required())
        && given.secret() == wanted.secret()
        && within(given.oneOf(), wanted.oneOf())
        && fills(given.type(), wanted.type());
  }

  private static boolean fills(FieldType given, FieldType wanted) {
    if (given.kind() != wanted.kind()) {
      return given.kind() == Kind.INT && wanted.kind() == Kind.LONG;
    }
    if (given.item().isPresent()) {
      return fills(given.item().get(), wanted.item().orElseThrow());
    }
    return within(given.constants(), wanted.constants())
        && given.fields().size() == wanted.fields().size()
        && wanted.fields().stream()
            .allMatch(field ->
                given
                    .field(field.name())
                    .filter(source -> source.optional() == field.optional() && fills(source, field))
                    .isPresent());
  }

  private static boolean within(List<String> given, List<String> allowed) {
    return allowed.isEmpty() || (!given.isEmpty() && allowed.containsAll(given));
  }
}
