package dev.tasuki.runbook.expression;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelFunctionBinding;
import dev.tasuki.catalogue.kubernetes.fixes.FixKind;
import dev.tasuki.catalogue.kubernetes.fixes.FixRow;
import dev.tasuki.catalogue.kubernetes.fixes.FixTable;
import dev.tasuki.catalogue.kubernetes.fixes.Reverter;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * {@code fixChoice(cause)} says whether {@code workload-diagnose} makes the fix of a cause itself.
 * Runs of release 0.4.0 evaluate it again in a replay, so its answers must not change.
 */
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
    Optional<FixKind> fix = FixKind.ofAction(text(cause, "fix", "action"));
    String object = text(cause, "fix", "object");
    Optional<FixRow> row =
        fix.flatMap(it -> FixTable.row(it, object, Reverter.NONE))
            .filter(it -> it.runbook().equals(FixRow.IN_CLUSTER));
    if (row.isEmpty() || text(cause, "kind").equals("finalizer")) {
      return "other";
    }
    if (!row.get().reverters().contains(Reverter.of(text(cause, "managedBy", "tool")))) {
      return "reverted";
    }
    return row.get().protects(text(cause, "fix", "namespace"), object) ? "protected" : "own";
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
