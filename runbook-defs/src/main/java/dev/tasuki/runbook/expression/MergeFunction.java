package dev.tasuki.runbook.expression;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelFunctionBinding;
import dev.tasuki.values.type.CompletedRecord;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * {@code merge(record, changes)} replaces fields of a record, as a JSON merge patch does. Nested
 * records are merged, lists are replaced, and an empty optional removes a field.
 */
final class MergeFunction {
  private static final String NAME = "merge";
  private static final String OVERLOAD = "merge_dyn_dyn";

  private MergeFunction() {}

  static CelFunctionDecl declaration() {
    return CelFunctionDecl.newFunctionDeclaration(
        NAME,
        CelOverloadDecl.newGlobalOverload(
            OVERLOAD, SimpleType.DYN, SimpleType.DYN, SimpleType.DYN));
  }

  static Collection<CelFunctionBinding> bindings() {
    return CelFunctionBinding.fromOverloads(
        NAME, CelFunctionBinding.from(OVERLOAD, Map.class, Map.class, MergeFunction::merge));
  }

  private static Object merge(Map<?, ?> record, Map<?, ?> changes) {
    SortedMap<String, Object> fields = new TreeMap<>();
    record.forEach((name, field) -> fields.put(name.toString(), field));
    Set<String> absent = new TreeSet<>(CompletedRecord.absentIn(record));
    for (Map.Entry<?, ?> change : changes.entrySet()) {
      String name = change.getKey().toString();
      if (CompletedRecord.absentIn(changes).contains(name)) {
        continue;
      }
      absent.remove(name);
      Object value =
          change.getValue() instanceof Optional<?> optional
              ? optional.orElse(null)
              : change.getValue();
      if (value == null) {
        fields.remove(name);
      } else if (value instanceof Map<?, ?> inner && fields.get(name) instanceof Map<?, ?> old) {
        fields.put(name, merge(old, inner));
      } else {
        fields.put(name, value);
      }
    }
    return CompletedRecord.of(fields, absent);
  }
}
