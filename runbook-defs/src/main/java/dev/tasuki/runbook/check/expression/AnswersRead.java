package dev.tasuki.runbook.check.expression;

import dev.tasuki.runbook.expression.ExpressionTree;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.ValueType.Structure;
import java.util.HashSet;
import java.util.Set;

/** Which fields of which answers the expressions of a file read. */
public final class AnswersRead {
  private static final String ALL = "*";

  /**
   * A field that is read.
   *
   * @param step whose answer it is; empty where that cannot be told
   */
  private record Read(String type, String field, String step) {}

  private final Set<Read> reads = new HashSet<>();

  /** Notes what a part of an expression reads; of a whole expression also what it passes on. */
  void note(WrittenExpression expression, ExpressionTree part, CloserTypes.Seen types) {
    if (part instanceof ExpressionTree.Field field
        && Assignable.plain(types.of(field.of())) instanceof Structure answer) {
      reads.add(new Read(answer.name(), field.name(), step(expression, field.of())));
    }
    if (part instanceof ExpressionTree.Items || part instanceof ExpressionTree.Entries) {
      part.inside().forEach(inner -> passedOn(expression, inner));
    }
  }

  /** A whole answer that goes where this file does not see what is read of it. */
  void passedOn(WrittenExpression expression, ExpressionTree tree) {
    if (Assignable.plain(tree.type()) instanceof Structure answer) {
      reads.add(new Read(answer.name(), ALL, step(expression, tree)));
    }
  }

  private static String step(WrittenExpression expression, ExpressionTree answer) {
    if (answer instanceof ExpressionTree.Name name && name.name().equals("result")) {
      return expression.scope().reader().map(reader -> reader.placed().step().name()).orElse("");
    }
    boolean named =
        answer instanceof ExpressionTree.Field field
            && ((field.of() instanceof ExpressionTree.Name root && root.name().equals("steps"))
                || (field.of() instanceof ExpressionTree.Field steps
                    && steps.name().equals("steps")));
    return named ? ((ExpressionTree.Field) answer).name() : "";
  }

  /** Whether some expression may read this field of the step's answer. */
  public boolean has(ValueType answer, String field, String step) {
    return answer instanceof Structure type
        && reads.stream()
            .filter(read -> read.type().equals(type.name()))
            .filter(read -> read.field().equals(field) || read.field().equals(ALL))
            .anyMatch(read -> read.step().equals(step) || read.step().isEmpty());
  }

  /** Whether some expression reads a field of this name, whatever has it. */
  public boolean anywhere(String field) {
    return reads.stream().anyMatch(read -> read.field().equals(field));
  }
}
