package dev.tasuki.sdk.processor;

import dev.tasuki.sdk.Action;
import dev.tasuki.sdk.Field;
import dev.tasuki.sdk.Json;
import java.io.IOException;
import java.lang.annotation.AnnotationTypeMismatchException;
import java.lang.annotation.IncompleteAnnotationException;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.annotation.processing.AbstractProcessor;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.SourceVersion;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;
import javax.tools.Diagnostic;

/**
 * Writes a contract file for each class that has {@link Action}.
 *
 * <p>An incremental build compiles only some classes. So the processor also reads the actions of
 * earlier builds again, whose records or undo may have changed, and removes outdated files.
 */
public final class ActionProcessor extends AbstractProcessor {
  private final Set<String> classes = new TreeSet<>();

  /** The compiler finds this constructor as a service. */
  public ActionProcessor() {}

  /** The processor must also run when the last annotation has been removed. */
  @Override
  public Set<String> getSupportedAnnotationTypes() {
    return Set.of("*");
  }

  @Override
  public SourceVersion getSupportedSourceVersion() {
    return SourceVersion.latestSupported();
  }

  @Override
  public boolean process(Set<? extends TypeElement> annotations, RoundEnvironment round) {
    if (processingEnv.getElementUtils().getTypeElement(Action.class.getName()) == null) {
      return false;
    }
    ElementFilter.typesIn(round.getRootElements()).forEach(this::collect);
    for (Element field : ElementFilter.fieldsIn(round.getElementsAnnotatedWith(Field.class))) {
      if (Objects.requireNonNull(field.getEnclosingElement()).getKind() != ElementKind.RECORD) {
        error(field, "@Field belongs on a component of a record.");
      }
    }
    // Only the last round sees all types that other processors generate.
    if (round.processingOver()) {
      try {
        writeContracts();
      } catch (IOException e) {
        processingEnv
            .getMessager()
            .printMessage(Diagnostic.Kind.ERROR, "The contracts cannot be updated: " + e);
      }
    }
    return false;
  }

  private void collect(TypeElement type) {
    if (type.getAnnotation(Action.class) != null) {
      classes.add(type.getQualifiedName().toString());
    } else if (ActionClass.looksLikeAction(type, processingEnv)) {
      processingEnv
          .getMessager()
          .printMessage(
              Diagnostic.Kind.WARNING,
              type.getSimpleName()
                  + " has no @Action, so no runbook can call it. Add @Action, or make the class abstract.",
              type);
    }
    ElementFilter.typesIn(type.getEnclosedElements()).forEach(this::collect);
  }

  private void writeContracts() throws IOException {
    Elements elements = processingEnv.getElementUtils();
    ContractFolder folder = new ContractFolder(processingEnv.getFiler());
    Map<String, String> owners = new TreeMap<>();
    Map<String, String> earlier = folder.classesByAction();
    for (Map.Entry<String, String> contract : earlier.entrySet()) {
      TypeElement type = elements.getTypeElement(contract.getValue().replace('$', '.'));
      if (type != null) {
        collect(type);
      } else if (folder.hasClass(contract.getValue())) {
        owners.put(contract.getKey(), contract.getValue());
      }
    }
    Map<String, Json> contracts = new TreeMap<>();
    for (String name : classes) {
      TypeElement type = elements.getTypeElement(name);
      contract(type, owners).ifPresent(json -> contracts.put(json.get("name").asString(), json));
    }
    // After an error the old classes remain, so their contracts must remain too.
    if (contracts.size() < classes.size()) {
      return;
    }
    for (String action : earlier.keySet()) {
      if (!owners.containsKey(action)) {
        folder.delete(action);
      }
    }
    for (Map.Entry<String, Json> contract : contracts.entrySet()) {
      folder.write(contract.getKey(), contract.getValue());
    }
  }

  private Optional<Json> contract(TypeElement type, Map<String, String> owners) {
    try {
      ActionClass action = ActionClass.read(type, processingEnv);
      String name = action.declared().name();
      String other = owners.putIfAbsent(name, action.binaryName());
      if (other != null) {
        throw new Mistake(
            type, "The name \"" + name + "\" is already used by " + other + ". Choose another.");
      }
      return Optional.of(ContractJson.of(action, UndoCheck.undoOf(action, processingEnv)));
    } catch (Mistake mistake) {
      error(mistake.element, String.valueOf(mistake.getMessage()));
    } catch (IncompleteAnnotationException e) {
      error(type, "@Action needs a value for " + e.elementName() + ".");
    } catch (AnnotationTypeMismatchException e) {
      error(
          type, "The value of " + e.element().getName() + " is not a constant of the right type.");
    }
    return Optional.empty();
  }

  /** The message names the element, because one from a class file has no line. */
  private void error(Element element, String message) {
    String owner = element instanceof TypeElement ? "" : element.getEnclosingElement() + ".";
    processingEnv
        .getMessager()
        .printMessage(Diagnostic.Kind.ERROR, owner + element + ": " + message, element);
  }
}
