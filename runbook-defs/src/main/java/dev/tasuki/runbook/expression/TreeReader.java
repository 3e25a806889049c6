package dev.tasuki.runbook.expression;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.CelCall;
import dev.cel.common.ast.CelExpr.CelComprehension;
import dev.cel.common.types.CelType;
import dev.tasuki.runbook.expression.ExpressionTree.Constant;
import dev.tasuki.runbook.expression.ExpressionTree.Entry;
import dev.tasuki.runbook.expression.ExpressionTree.Field;
import dev.tasuki.runbook.expression.ExpressionTree.Name;
import dev.tasuki.runbook.expression.ExpressionTree.Reading;
import dev.tasuki.values.type.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Makes a {@link ExpressionTree} of CEL's own. */
final class TreeReader {
  /**
   * The maximum nesting depth. Deeper expressions are generated, and rules that only warn may skip
   * them.
   */
  private static final int DEEPEST = 200;

  private final String text;
  private final CelAbstractSyntaxTree checked;
  private final Function<CelType, ValueType> types;

  private TreeReader(
      String text, CelAbstractSyntaxTree checked, Function<CelType, ValueType> types) {
    this.text = text;
    this.checked = checked;
    this.types = types;
  }

  /** The expression is nested too deeply for rules to inspect. */
  private static final class TooDeep extends Exception {
    private static final long serialVersionUID = 1L;
  }

  /** The tree of a checked expression; empty if it is nested too deeply. */
  static Optional<ExpressionTree> read(
      String text, CelAbstractSyntaxTree checked, Function<CelType, ValueType> types) {
    try {
      return Optional.of(new TreeReader(text, checked, types).tree(checked.getExpr(), 0));
    } catch (TooDeep e) {
      return Optional.empty();
    }
  }

  private ExpressionTree tree(CelExpr expression, int depth) throws TooDeep {
    if (depth > DEEPEST) {
      throw new TooDeep();
    }
    int at = offset(expression);
    ValueType type =
        checked.getType(expression.id()).map(types).orElseGet(() -> new ValueType.Dyn());
    return switch (expression.getKind()) {
      case CONSTANT -> new Constant(at, type, constant(expression.constant()));
      case IDENT -> new Name(at, type, expression.ident().name());
      case SELECT ->
          new Field(
              at,
              type,
              tree(expression.select().operand(), depth + 1),
              expression.select().field(),
              expression.select().testOnly() ? Reading.ASKED : Reading.PLAIN);
      case CALL -> call(expression.call(), at, type, depth);
      case LIST -> new ExpressionTree.Items(at, type, trees(expression.list().elements(), depth));
      case MAP -> {
        List<Entry> entries = new ArrayList<>();
        for (CelExpr.CelMap.Entry entry : expression.map().entries()) {
          entries.add(
              new Entry(
                  tree(entry.key(), depth + 1),
                  tree(entry.value(), depth + 1),
                  entry.optionalEntry()));
        }
        yield new ExpressionTree.Entries(at, type, entries);
      }
      case COMPREHENSION -> loop(expression.comprehension(), at, type, depth);
      case STRUCT, NOT_SET -> new ExpressionTree.Items(at, type, List.of());
    };
  }

  private List<ExpressionTree> trees(List<CelExpr> expressions, int depth) throws TooDeep {
    List<ExpressionTree> trees = new ArrayList<>();
    for (CelExpr expression : expressions) {
      trees.add(tree(expression, depth + 1));
    }
    return trees;
  }

  private ExpressionTree call(CelCall call, int at, ValueType type, int depth) throws TooDeep {
    List<CelExpr> arguments = new ArrayList<>();
    call.target().ifPresent(arguments::add);
    arguments.addAll(call.args());
    Optional<String> field = arguments.size() == 2 ? text(arguments.getLast()) : Optional.empty();
    boolean plain = call.function().equals("_[_]");
    boolean optional = call.function().equals("_?._") || call.function().equals("_[?_]");
    if (field.isPresent() && (plain || optional)) {
      return new Field(
          at,
          type,
          tree(arguments.getFirst(), depth + 1),
          field.get(),
          plain ? Reading.PLAIN : Reading.OPTIONAL);
    }
    return new ExpressionTree.Call(at, type, call.function(), trees(arguments, depth));
  }

  private ExpressionTree loop(CelComprehension loop, int at, ValueType type, int depth)
      throws TooDeep {
    return new ExpressionTree.Loop(
        at,
        type,
        loop.iterVar(),
        tree(loop.iterRange(), depth + 1),
        loop.accuVar(),
        tree(loop.accuInit(), depth + 1),
        tree(loop.loopStep(), depth + 1),
        tree(loop.result(), depth + 1));
  }

  private static Optional<String> text(CelExpr expression) {
    return expression.getKind() == CelExpr.ExprKind.Kind.CONSTANT
            && expression.constant().getKind() == CelConstant.Kind.STRING_VALUE
        ? Optional.of(expression.constant().stringValue())
        : Optional.empty();
  }

  private static Object constant(CelConstant constant) {
    return switch (constant.getKind()) {
      case STRING_VALUE -> constant.stringValue();
      case INT64_VALUE -> constant.int64Value();
      case UINT64_VALUE -> constant.uint64Value().longValue();
      case DOUBLE_VALUE -> constant.doubleValue();
      case BOOLEAN_VALUE -> constant.booleanValue();
      default -> "";
    };
  }

  private int offset(CelExpr expression) {
    int point = checked.getSource().getPositionsMap().getOrDefault(expression.id(), 0);
    return text.offsetByCodePoints(0, Math.clamp(point, 0, text.codePointCount(0, text.length())));
  }
}
