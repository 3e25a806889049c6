package dev.tasuki.runbook.expression;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelMutableAst;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.ast.CelMutableExpr;
import dev.cel.common.ast.CelMutableExpr.CelMutableCall;
import dev.cel.common.navigation.CelNavigableMutableAst;
import dev.cel.common.navigation.CelNavigableMutableExpr;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelFunctionBinding;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Opens optionals where their value is needed. CEL's type checker loses sight of an optional in a
 * map or list of mixed types, so that such an expression compiles and would fail in the run. The
 * same calls hand large numbers to {@link LargeOperands}.
 */
final class OptionalOperands {
  // No expression can name these functions.
  private static final String VALUE = "@value";
  private static final String ITEMS = "@items";
  private static final String COMPARED = "@compared";
  private static final String AMONG = "@among";
  private static final String WHOLE = "@whole";
  private static final String ROUNDED = "@rounded";
  private static final String WRITTEN = "@written";
  private static final List<String> FUNCTIONS =
      List.of(VALUE, ITEMS, COMPARED, AMONG, WHOLE, ROUNDED, WRITTEN);

  private static final Pattern OPERATOR = Pattern.compile("_?[-+*/%<>=!&|]+_");
  private static final Set<String> READ_ITEMS = Set.of("join", "sort", "sum", "max", "min");

  private static final Set<String> TAKE_OPTIONALS =
      Set.of(
          "orValue",
          "or",
          "value",
          "hasValue",
          "of",
          "ofNonZeroValue",
          "none",
          "unwrap",
          "dyn",
          "type",
          "@not_strictly_false");

  private long lastId;

  private OptionalOperands(long lastId) {
    this.lastId = lastId;
  }

  /** The value of an empty optional is needed. */
  static final class AbsentOperand extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  static List<CelFunctionDecl> declarations() {
    return FUNCTIONS.stream()
        .map(name ->
            CelFunctionDecl.newFunctionDeclaration(
                name, CelOverloadDecl.newGlobalOverload(name, SimpleType.DYN, SimpleType.DYN)))
        .toList();
  }

  static List<CelFunctionBinding> bindings() {
    return List.of(
        CelFunctionBinding.from(VALUE, Object.class, OptionalOperands::computed),
        CelFunctionBinding.from(
            ITEMS, Object.class, list -> items(list, OptionalOperands::computed)),
        CelFunctionBinding.from(
            AMONG, Object.class, list -> items(list, OptionalOperands::compared)),
        CelFunctionBinding.from(COMPARED, Object.class, OptionalOperands::compared),
        CelFunctionBinding.from(WHOLE, Object.class, OptionalOperands::value),
        CelFunctionBinding.from(ROUNDED, Object.class, it -> LargeOperands.rounded(value(it))),
        CelFunctionBinding.from(WRITTEN, Object.class, it -> LargeOperands.written(value(it))));
  }

  private static Object computed(Object operand) {
    return LargeOperands.computed(value(operand));
  }

  private static Object compared(Object operand) {
    return LargeOperands.compared(ifPresent(operand));
  }

  /** What is in an optional; an empty one and any other value as it is. */
  static Object ifPresent(Object operand) {
    return operand instanceof Optional<?> optional && optional.isPresent()
        ? ifPresent(optional.get())
        : operand;
  }

  static Object value(Object operand) {
    Object value = ifPresent(operand);
    if (value instanceof Optional<?>) {
      throw new AbsentOperand();
    }
    return value;
  }

  private static Object items(Object operand, UnaryOperator<Object> open) {
    Object value = value(operand);
    return value instanceof List<?> list ? list.stream().map(open).toList() : value;
  }

  /** The parsed expression with a call around each operand that may be an optional. */
  static CelAbstractSyntaxTree opened(CelAbstractSyntaxTree parsed) {
    CelMutableAst tree = CelMutableAst.fromCelAst(parsed);
    CelNavigableMutableExpr root = CelNavigableMutableAst.fromAst(tree).getRoot();
    OptionalOperands operands = new OptionalOperands(root.maxId());
    for (CelMutableExpr part : root.allNodes().map(CelNavigableMutableExpr::expr).toList()) {
      switch (part.getKind()) {
        case CALL -> operands.open(part.call());
        case COMPREHENSION ->
            part.comprehension()
                .setIterRange(operands.through(VALUE, part.comprehension().iterRange()));
        case MAP ->
            part.map()
                .entries()
                .forEach(entry -> entry.setKey(operands.through(VALUE, entry.key())));
        case CONSTANT, IDENT, SELECT, LIST, STRUCT, NOT_SET -> {}
      }
    }
    return tree.toParsedAst(true);
  }

  private void open(CelMutableCall call) {
    if (TAKE_OPTIONALS.contains(Checkers.key(call.function())) || call.function().equals("_?._")) {
      return;
    }
    switch (call.function()) {
      case "_==_", "_!=_" -> {
        open(call, 0, COMPARED);
        open(call, 1, COMPARED);
      }
      case "@in" -> {
        open(call, 0, COMPARED);
        open(call, 1, AMONG);
      }
      case "_?_:_" -> open(call, 0, VALUE);
      case "_[_]", "_[?_]" -> open(call, 1, VALUE);
      default -> {
        String function =
            switch (call.function()) {
              case "toJson", "fill", "counted" -> WHOLE;
              case "string" -> WRITTEN;
              case "_<_", "_<=_", "_>_", "_>=_", "double" -> ROUNDED;
              default -> READ_ITEMS.contains(call.function()) ? ITEMS : VALUE;
            };
        // In strings.quote(…) the first word is no value.
        call.target()
            .filter(_ -> !call.function().equals("quote"))
            .ifPresent(target -> call.setTarget(through(function, target)));
        for (int i = 0; i < call.args().size(); i++) {
          open(call, i, function);
        }
      }
    }
  }

  private void open(CelMutableCall call, int argument, String function) {
    call.setArg(argument, through(function, call.args().get(argument)));
  }

  private CelMutableExpr through(String function, CelMutableExpr operand) {
    boolean mayBeOptional =
        switch (operand.getKind()) {
          case CONSTANT, MAP, STRUCT, NOT_SET -> false;
          case LIST -> function.equals(ITEMS) || function.equals(AMONG);
          // What a macro gathers has such a name.
          case IDENT -> !operand.ident().name().startsWith("@");
          case CALL ->
              !((function.equals(VALUE) || function.equals(ROUNDED))
                  && OPERATOR.matcher(operand.call().function()).matches());
          case SELECT, COMPREHENSION -> true;
        };
    return mayBeOptional
        ? CelMutableExpr.ofCall(++lastId, CelMutableCall.create(function, operand))
        : operand;
  }
}
