package dev.tasuki.runbook.expression;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelFunctionBinding;
import dev.tasuki.catalogue.kubernetes.diagnosis.Fix;
import dev.tasuki.catalogue.kubernetes.diagnosis.FixChoice;
import java.util.Collection;
import java.util.Locale;
import java.util.Map;

/** {@code fixChoice(cause)} is the {@link FixChoice} of a cause of {@code kubernetes.diagnose}. */
final class FixChoiceFunction {
  private static final String NAME = "fixChoice";
  private static final String OVERLOAD = "fixChoice_dyn";

  private FixChoiceFunction() {}

  static CelFunctionDecl declaration() {
    return CelFunctionDecl.newFunctionDeclaration(
        NAME, CelOverloadDecl.newGlobalOverload(OVERLOAD, SimpleType.STRING, SimpleType.DYN));
  }

  static Collection<CelFunctionBinding> bindings() {
    return CelFunctionBinding.fromOverloads(
        NAME, CelFunctionBinding.from(OVERLOAD, Object.class, FixChoiceFunction::choice));
  }

  private static Object choice(Object cause) {
    String word = text(cause, "fix", "action");
    for (Fix.Action action : Fix.Action.values()) {
      if (action.name().toLowerCase(Locale.ROOT).replace('_', '-').equals(word)) {
        return FixChoice.of(
                new FixChoice.Proposed(
                    action,
                    text(cause, "kind").equals("finalizer"),
                    text(cause, "fix", "namespace"),
                    text(cause, "fix", "object"),
                    text(cause, "managedBy", "tool")))
            .word();
      }
    }
    // A worker of a later release may propose a fix that this one does not know.
    return FixChoice.OTHER.word();
  }

  private static String text(Object cause, String... path) {
    Object value = cause;
    for (String field : path) {
      value = value instanceof Map<?, ?> fields ? fields.get(field) : null;
    }
    if (value instanceof String text) {
      return text;
    }
    throw new IllegalArgumentException("fixChoice takes a cause of kubernetes.diagnose");
  }
}
