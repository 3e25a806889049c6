package dev.tasuki.sdk.processor;

import dev.tasuki.sdk.Action;
import dev.tasuki.sdk.Change;
import dev.tasuki.sdk.Read;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/** A class with {@link Action} that a worker can instantiate and call. */
record ActionClass(
    TypeElement element,
    String binaryName,
    Action declared,
    boolean changes,
    boolean probes,
    FieldType input,
    FieldType output) {

  static ActionClass read(TypeElement type, ProcessingEnvironment environment) {
    requireInstantiable(type);
    Optional<DeclaredType> read = supertype(type.asType(), Read.class, environment);
    Optional<DeclaredType> change = supertype(type.asType(), Change.class, environment);
    if (read.isPresent() == change.isPresent()) {
      throw new Mistake(
          type, "An action must implement exactly one of Read<I, O> and Change<I, O>.");
    }
    List<? extends TypeMirror> records = change.orElseGet(read::get).getTypeArguments();
    if (records.size() != 2 || !records.stream().allMatch(ActionClass::isRecord)) {
      throw new Mistake(
          type,
          "The input and the output must be two records, as in Read<Input, Output>, but are ["
              + records
              + "].");
    }
    return new ActionClass(
        type,
        environment.getElementUtils().getBinaryName(type).toString(),
        Objects.requireNonNull(type.getAnnotation(Action.class)),
        change.isPresent(),
        change.isPresent() && probes(type, change.get(), environment.getElementUtils()),
        FieldType.read(records.get(0), type, List.of()),
        FieldType.read(records.get(1), type, List.of()));
  }

  static boolean looksLikeAction(TypeElement type, ProcessingEnvironment environment) {
    return type.getModifiers().contains(Modifier.PUBLIC)
        && !type.getModifiers().contains(Modifier.ABSTRACT)
        && Stream.of(Read.class, Change.class)
            .anyMatch(api -> supertype(type.asType(), api, environment).isPresent());
  }

  private static boolean isRecord(TypeMirror type) {
    return type instanceof DeclaredType declared
        && declared.asElement().getKind() == ElementKind.RECORD;
  }

  private static void requireInstantiable(TypeElement type) {
    Set<Modifier> modifiers = type.getModifiers();
    if (!modifiers.contains(Modifier.PUBLIC) || modifiers.contains(Modifier.ABSTRACT)) {
      throw new Mistake(type, "An action must be a public class that is not abstract.");
    }
    if (type.getNestingKind().isNested() && !modifiers.contains(Modifier.STATIC)) {
      throw new Mistake(type, "A nested action must be static.");
    }
    if (!type.getTypeParameters().isEmpty()) {
      throw new Mistake(
          type,
          "An action cannot have type parameters. Put @Action on a subclass that fills them in.");
    }
    if (ElementFilter.constructorsIn(type.getEnclosedElements()).stream()
        .noneMatch(
            one -> one.getParameters().isEmpty() && one.getModifiers().contains(Modifier.PUBLIC))) {
      throw new Mistake(
          type,
          "An action needs a public constructor without parameters. It gets its settings from the Context.");
    }
  }

  private static Optional<DeclaredType> supertype(
      TypeMirror type, Class<?> api, ProcessingEnvironment environment) {
    if (type instanceof DeclaredType declared
        && declared.asElement().toString().equals(api.getName())) {
      return Optional.of(declared);
    }
    return environment.getTypeUtils().directSupertypes(type).stream()
        .flatMap(parent -> supertype(parent, api, environment).stream())
        .findFirst();
  }

  private static boolean probes(TypeElement type, DeclaredType change, Elements elements) {
    ExecutableElement standard = namedProbe(change.asElement().getEnclosedElements()).get(0);
    List<ExecutableElement> candidates = namedProbe(elements.getAllMembers(type));
    if (candidates.stream().anyMatch(method -> elements.overrides(method, standard, type))) {
      return true;
    }
    for (ExecutableElement method : candidates) {
      if (!method.equals(standard) && method.getModifiers().contains(Modifier.PUBLIC)) {
        throw new Mistake(
            method,
            "Tasuki would never call this method. Declare it as probe(Input, Context), or rename it.");
      }
    }
    return false;
  }

  private static List<ExecutableElement> namedProbe(List<? extends Element> members) {
    return ElementFilter.methodsIn(members).stream()
        .filter(method -> method.getSimpleName().contentEquals("probe"))
        .toList();
  }
}
