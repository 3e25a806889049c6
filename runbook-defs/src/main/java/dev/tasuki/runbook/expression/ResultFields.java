package dev.tasuki.runbook.expression;

import dev.cel.common.CelValidationException;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.CelCall;
import dev.cel.common.ast.CelExpr.CelComprehension;
import dev.cel.common.ast.CelExpr.ExprKind;
import dev.tasuki.runbook.definition.Expression;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The fields of {@code result} that a condition reads, with their values. */
public final class ResultFields {
  private static final Set<String> INDEXES = Set.of("_?._", "_[_]", "_[?_]");
  private static final Set<String> OPENERS = Set.of("orValue", "value");

  /**
   * One field.
   *
   * @param name such as {@code update.status}, or {@code items[].ready} for that of each item
   * @param value empty if the result has no such field
   */
  public record Field(String name, Optional<Object> value) {}

  private enum Items {
    EACH
  }

  /** From {@code result} on: keys, positions in a list, and {@link Items#EACH}. */
  private record Path(List<Object> parts) {
    Path then(Object part) {
      return new Path(Stream.concat(parts.stream(), Stream.of(part)).toList());
    }

    boolean leadsTo(Path other) {
      return other.parts.size() > parts.size()
          && other.parts.subList(0, parts.size()).equals(parts);
    }

    /** A list is shown whole, so "each of its items" adds nothing. */
    Path trimmed() {
      return !parts.isEmpty() && parts.getLast() == Items.EACH
          ? new Path(parts.subList(0, parts.size() - 1)).trimmed()
          : this;
    }

    String name() {
      StringBuilder name = new StringBuilder();
      for (Object part : parts) {
        name.append(
            switch (part) {
              case Items _ -> "[]";
              case Long position -> "[" + position + "]";
              default -> (name.isEmpty() ? "" : ".") + part;
            });
      }
      return name.isEmpty() ? "result" : name.toString();
    }
  }

  private final List<Path> read = new ArrayList<>();

  private ResultFields() {}

  /** In the order in which they are written, each once. */
  public static List<Field> of(Expression condition, Object result) {
    ResultFields fields = new ResultFields();
    fields.visit(tree(condition), Map.of("result", new Path(List.of())));
    List<Path> paths = fields.read.stream().map(Path::trimmed).distinct().toList();
    return paths.stream()
        .filter(path -> paths.stream().noneMatch(path::leadsTo))
        .map(path -> new Field(path.name(), valueAt(result, path.parts())))
        .toList();
  }

  private static CelExpr tree(Expression condition) {
    try {
      return CelEnvironment.parse(condition.text()).result().getAst().getExpr();
    } catch (CelValidationException e) {
      throw new IllegalStateException("a checked condition cannot be parsed", e);
    }
  }

  private void visit(CelExpr expression, Map<String, Path> names) {
    path(expression, names).ifPresent(read::add);
  }

  /**
   * The path of a plain field access. For any other expression, collects the fields inside it and
   * returns empty.
   */
  private Optional<Path> path(CelExpr expression, Map<String, Path> names) {
    switch (expression.getKind()) {
      case IDENT -> {
        return Optional.ofNullable(names.get(expression.ident().name()));
      }
      case SELECT -> {
        return path(expression.select().operand(), names)
            .map(path -> path.then(expression.select().field()));
      }
      case CALL -> {
        return path(expression.call(), names);
      }
      case LIST -> expression.list().elements().forEach(item -> visit(item, names));
      case MAP -> expression.map().entries().forEach(entry -> visit(entry.value(), names));
      case COMPREHENSION -> visit(expression.comprehension(), names);
      case STRUCT, CONSTANT, NOT_SET -> {}
    }
    return Optional.empty();
  }

  private Optional<Path> path(CelCall call, Map<String, Path> names) {
    List<CelExpr> arguments = call.args();
    if (INDEXES.contains(call.function())) {
      Optional<Object> key = key(arguments.getLast());
      if (key.isPresent()) {
        return path(arguments.getFirst(), names).map(path -> path.then(key.get()));
      }
    }
    Optional<Path> target = call.target().flatMap(on -> path(on, names));
    boolean opens = OPENERS.contains(call.function());
    if (!opens) {
      target.ifPresent(read::add);
    }
    arguments.forEach(argument -> visit(argument, names));
    return opens ? target : Optional.empty();
  }

  private static Optional<Object> key(CelExpr index) {
    if (index.getKind() != ExprKind.Kind.CONSTANT) {
      return Optional.empty();
    }
    return switch (index.constant().getKind()) {
      case STRING_VALUE -> Optional.of(index.constant().stringValue());
      case INT64_VALUE -> Optional.of(index.constant().int64Value());
      default -> Optional.empty();
    };
  }

  private void visit(CelComprehension loop, Map<String, Path> names) {
    SortedMap<String, Path> inside = new TreeMap<>(names);
    if (isBind(loop)) {
      inside.remove(loop.accuVar());
      path(loop.accuInit(), names).ifPresent(bound -> inside.put(loop.accuVar(), bound));
      visit(loop.result(), inside);
      return;
    }
    inside.remove(loop.iterVar());
    path(loop.iterRange(), names)
        .ifPresent(list -> {
          read.add(list);
          inside.put(loop.iterVar(), list.then(Items.EACH));
        });
    visit(loop.accuInit(), names);
    visit(loop.loopStep(), inside);
    visit(loop.result(), names);
  }

  /** CEL writes {@code cel.bind} as a loop over nothing; {@code optMap} too, of a value(). */
  private static boolean isBind(CelComprehension loop) {
    return loop.iterVar().equals("#unused")
        && !loop.accuInit().callOrDefault().function().equals("value");
  }

  private static Optional<Object> valueAt(Object value, List<Object> parts) {
    if (value instanceof Optional<?> optional) {
      return optional.flatMap(inner -> valueAt(inner, parts));
    }
    if (parts.isEmpty()) {
      return Optional.of(value);
    }
    List<Object> rest = parts.subList(1, parts.size());
    return switch (parts.getFirst()) {
      case String key when value instanceof Map<?, ?> map ->
          Optional.ofNullable(map.get(key)).flatMap(field -> valueAt(field, rest));
      case Long at when value instanceof List<?> list && at >= 0 && at < list.size() ->
          valueAt(list.get(at.intValue()), rest);
      case Items _ when value instanceof List<?> list ->
          Optional.of(list.stream().map(item -> valueAt(item, rest)).toList());
      default -> Optional.empty();
    };
  }
}
