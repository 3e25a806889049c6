package dev.tasuki.runbook.expression;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelFunctionBinding;
import dev.tasuki.values.type.CompletedRecord;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * {@code compact(value, names)} makes a parameter of an answer: at any depth it leaves out the
 * named fields and the empty ones. Zero and false stay, since they often differ from a default.
 */
final class CompactFunction {
  private static final String NAME = "compact";
  private static final String OVERLOAD = "compact_dyn_list";

  private CompactFunction() {}

  static CelFunctionDecl declaration() {
    return CelFunctionDecl.newFunctionDeclaration(
        NAME,
        CelOverloadDecl.newGlobalOverload(
            OVERLOAD, SimpleType.DYN, SimpleType.DYN, ListType.create(SimpleType.STRING)));
  }

  static Collection<CelFunctionBinding> bindings() {
    return CelFunctionBinding.fromOverloads(
        NAME,
        CelFunctionBinding.from(OVERLOAD, Object.class, List.class, CompactFunction::compact));
  }

  private static Object compact(Object value, List<?> names) {
    if (value instanceof Map<?, ?> fields) {
      SortedMap<String, Object> kept = new TreeMap<>();
      fields.forEach((name, field) -> kept.put(name.toString(), compact(field, names)));
      kept.entrySet()
          .removeIf(field -> names.contains(field.getKey()) || isEmpty(field.getValue()));
      return CompletedRecord.of(kept, CompletedRecord.absentIn(fields));
    }
    return value instanceof List<?> items
        ? items.stream().map(item -> compact(item, names)).toList()
        : value;
  }

  private static boolean isEmpty(Object value) {
    return List.of("", List.of(), Map.of(), Instant.EPOCH).contains(value);
  }
}
