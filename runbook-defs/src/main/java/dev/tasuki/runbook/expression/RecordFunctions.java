package dev.tasuki.runbook.expression;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.TypeParamType;
import dev.cel.runtime.CelFunctionBinding;
import dev.tasuki.values.type.CompletedRecord;
import dev.tasuki.values.type.ListWithNulls;
import dev.tasuki.values.type.Values;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The functions that turn a record of an answer into a parameter. */
final class RecordFunctions {
  private static final String COMPACT = "compact_dyn_list";
  private static final String MERGE = "merge_dyn_dyn";

  private static final String WITHOUT_NULLS = "withoutNulls_dyn";

  private RecordFunctions() {}

  static List<CelFunctionDecl> declarations() {
    TypeParamType any = TypeParamType.create("A");
    return List.of(
        CelFunctionDecl.newFunctionDeclaration(
            "compact",
            CelOverloadDecl.newGlobalOverload(
                COMPACT, SimpleType.DYN, SimpleType.DYN, ListType.create(SimpleType.STRING))),
        CelFunctionDecl.newFunctionDeclaration(
            "merge",
            CelOverloadDecl.newGlobalOverload(
                MERGE, SimpleType.DYN, SimpleType.DYN, SimpleType.DYN)),
        CelFunctionDecl.newFunctionDeclaration(
            "withoutNulls", CelOverloadDecl.newGlobalOverload(WITHOUT_NULLS, any, any)));
  }

  static Collection<CelFunctionBinding> bindings() {
    List<CelFunctionBinding> all = new ArrayList<>();
    all.addAll(
        CelFunctionBinding.fromOverloads(
            "compact",
            CelFunctionBinding.from(COMPACT, Object.class, List.class, RecordFunctions::compact)));
    all.addAll(
        CelFunctionBinding.fromOverloads(
            "merge", CelFunctionBinding.from(MERGE, Map.class, Map.class, RecordFunctions::merge)));
    all.addAll(
        CelFunctionBinding.fromOverloads(
            "withoutNulls",
            CelFunctionBinding.from(WITHOUT_NULLS, Object.class, Values::withoutNulls)));
    return all;
  }

  /**
   * {@code compact(value, names)} makes a parameter of an answer: at any depth it leaves out the
   * named fields and the empty ones. Zero and false stay, since they often differ from a default.
   */
  private static Object compact(Object value, List<?> names) {
    if (value instanceof Map<?, ?> fields) {
      SortedMap<String, @Nullable Object> kept = new TreeMap<>();
      fields.forEach((name, field) -> kept.put(name.toString(), compact(field, names)));
      kept.entrySet()
          .removeIf(field -> names.contains(field.getKey()) || isEmpty(field.getValue()));
      return CompletedRecord.of(kept, CompletedRecord.absentIn(fields));
    }
    return value instanceof List<?> items
        ? ListWithNulls.of(ListWithNulls.each(items, item -> compact(item, names)))
        : value;
  }

  private static boolean isEmpty(@Nullable Object value) {
    return value instanceof List<?> items
        ? ListWithNulls.all(items).isEmpty()
        : value == null || List.of("", Map.of(), Instant.EPOCH).contains(value);
  }

  /**
   * {@code merge(record, changes)} replaces fields of a record, as a JSON merge patch does. Nested
   * records are merged, lists are replaced, and an empty optional removes a field.
   */
  private static Object merge(Map<?, ?> record, Map<?, ?> changes) {
    SortedMap<String, @Nullable Object> fields = CompletedRecord.each(record, field -> field);
    Set<String> absent = new TreeSet<>(CompletedRecord.absentIn(record));
    for (Map.Entry<String, @Nullable Object> change :
        CompletedRecord.each(changes, field -> field).entrySet()) {
      String name = change.getKey();
      if (CompletedRecord.absentIn(changes).contains(name)) {
        continue;
      }
      absent.remove(name);
      if (change.getValue() == null) {
        // Older runs have never seen this null.
        if (!OlderValues.apply()) {
          fields.put(name, null);
        }
        continue;
      }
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
