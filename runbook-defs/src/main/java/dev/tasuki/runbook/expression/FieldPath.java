package dev.tasuki.runbook.expression;

import dev.tasuki.runbook.expression.ExpressionTree.Reading;
import dev.tasuki.runbook.expression.TypedExpressions.Result;
import dev.tasuki.values.type.ValueType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * An expression that only reads fields, such as {@code steps.pods.count}. A third of all are so,
 * and CEL is not needed to say what they name, or that they are right.
 */
record FieldPath(List<String> names) {
  private static final Pattern WRITTEN =
      Pattern.compile(
          "(?:failure|input|params|result|run|state|steps|target|vars)"
              + "(?:\\.(?!(?:in|true|false|null)\\b)[A-Za-z]\\w{0,99}+){1,8}");

  /** Empty for any other expression. */
  static Optional<FieldPath> of(String text) {
    return WRITTEN.matcher(text).matches()
        ? Optional.of(new FieldPath(List.of(text.split("\\.", -1))))
        : Optional.empty();
  }

  Reference reference() {
    return new Reference(names.getFirst(), names.get(1));
  }

  /**
   * The result that CEL's type check would give for a path of known record fields; otherwise empty.
   */
  Optional<Result> check(Map<String, ValueType> variables) {
    String root = names.getFirst();
    Optional<ExpressionTree> tree =
        Optional.ofNullable(variables.get(root))
            .map(type -> new ExpressionTree.Name(0, type, root));
    int dot = root.length();
    for (String name : names.subList(1, names.size())) {
      int offset = dot;
      tree = tree.flatMap(record -> field(record, name, offset));
      dot += 1 + name.length();
    }
    return tree.map(
        read -> new Result(read.type(), List.of(), OptionalInt.empty(), Optional.of(read)));
  }

  private static Optional<ExpressionTree> field(ExpressionTree record, String name, int offset) {
    if (record.type() instanceof ValueType.Structure structure) {
      for (ValueType.Field field : structure.fields().reversed()) {
        if (field.name().equals(name)) {
          return Optional.of(
              new ExpressionTree.Field(offset, field.type(), record, name, Reading.PLAIN));
        }
      }
    }
    return Optional.empty();
  }
}
