package dev.tasuki.runbook.check.expression;

import dev.tasuki.runbook.expression.ExpressionTree;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.ValueType;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Whole numbers are not divided where the fraction matters: 4 / 5 is 0, which is less than 0.2, and
 * stays 0 when it is multiplied by 100.
 */
final class FractionsKept implements ExpressionRule {
  private static final Set<String> COMPARISONS =
      Set.of("_<_", "_<=_", "_>_", "_>=_", "_==_", "_!=_");
  private static final Set<String> ARITHMETIC = Set.of("_+_", "_-_", "_*_", "-_");
  private static final int DEEPEST = 10;

  @Override
  public void check(WrittenExpression expression, ExpressionTree part, CloserTypes.Seen types) {
    if (!(part instanceof ExpressionTree.Call call)) {
      return;
    }
    List<ExpressionTree> arguments = call.arguments();
    if (COMPARISONS.contains(call.function())) {
      boolean twoShares =
          call.function().matches("_[<>]=?_")
              && division(expression, types, arguments.get(1), 0).isPresent();
      if (twoShares) {
        lost(
            expression,
            types,
            arguments.getFirst(),
            Text.of("fraction.compared"),
            Text.of("fraction.lost.hint"));
      }
      for (int i = 0; i < 2; i++) {
        if (types.of(arguments.get(1 - i)) instanceof ValueType.Real) {
          lost(
              expression,
              types,
              arguments.get(i),
              Text.of("fraction.compared"),
              Text.of("fraction.lost.hint"));
        }
      }
    } else if (call.function().equals("double")) {
      lost(
          expression,
          types,
          arguments.getFirst(),
          Text.of("fraction.double"),
          Text.of("fraction.lost.hint"));
    } else if (call.function().equals("_*_") && call.type() instanceof ValueType.Int) {
      for (int i = 0; i < 2; i++) {
        if (!roundsDown(arguments.get(i), arguments.get(1 - i))) {
          lost(
              expression,
              types,
              arguments.get(i),
              Text.of("fraction.multiplied"),
              Text.of("fraction.multiply.hint"));
        }
      }
    }
  }

  /** {@code a / 5 * 5} is meant: the next lower multiple. */
  private static boolean roundsDown(ExpressionTree division, ExpressionTree factor) {
    return division instanceof ExpressionTree.Call call
        && call.function().equals("_/_")
        && same(call.arguments().get(1), factor);
  }

  private static boolean same(ExpressionTree one, ExpressionTree other) {
    return (one instanceof ExpressionTree.Constant a && other instanceof ExpressionTree.Constant b)
        ? a.value().equals(b.value())
        : one.path().isPresent() && one.path().equals(other.path());
  }

  private static void lost(
      WrittenExpression expression,
      CloserTypes.Seen types,
      ExpressionTree operand,
      Text then,
      Text hint) {
    division(expression, types, operand, 0)
        .ifPresent(at ->
            expression.warning(
                RunbookError.EXPRESSION_INVALID,
                at,
                Text.of("fraction.lost", "4 / 5", then),
                hint));
  }

  /** The part of this expression whose value is a fraction that was cut off. */
  private static Optional<ExpressionTree> division(
      WrittenExpression expression, CloserTypes.Seen types, ExpressionTree tree, int depth) {
    if (depth > DEEPEST || !(tree.type() instanceof ValueType.Int)) {
      return Optional.empty();
    }
    if (tree instanceof ExpressionTree.Call call) {
      List<ExpressionTree> parts =
          switch (call.function()) {
            case "_/_" -> List.of();
            case "_?_:_" -> call.arguments().subList(1, 3);
            default -> ARITHMETIC.contains(call.function()) ? call.arguments() : List.of();
          };
      return call.function().equals("_/_")
          ? Optional.of(call)
          : parts.stream()
              .flatMap(part -> division(expression, types, part, depth + 1).stream())
              .findFirst();
    }
    return expression
        .subject()
        .program()
        .closerTypes()
        .writtenAs(types, tree)
        .flatMap(value -> division(expression, types, value, depth + 1))
        .map(_ -> tree);
  }
}
