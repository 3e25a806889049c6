package dev.tasuki.runbook.expression;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelMutableAst;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelMutableExpr;
import dev.cel.common.ast.CelMutableExpr.CelMutableCall;
import dev.cel.common.navigation.CelNavigableMutableAst;
import dev.cel.common.navigation.CelNavigableMutableExpr;
import dev.cel.common.types.TypeParamType;
import dev.cel.runtime.CelFunctionBinding;
import java.util.Set;

/** Lets conversions ignore the white space around a text, such as a command's final newline. */
final class TrimmedConversions {

  /** No expression can name this function. */
  private static final String TRIMMED = "@trimmed";

  private static final Set<String> CONVERSIONS =
      Set.of("int", "uint", "double", "bool", "duration", "timestamp", "quantity");

  private TrimmedConversions() {}

  static CelFunctionDecl declaration() {
    TypeParamType any = TypeParamType.create("A");
    return CelFunctionDecl.newFunctionDeclaration(
        TRIMMED, CelOverloadDecl.newGlobalOverload(TRIMMED, any, any));
  }

  static CelFunctionBinding binding() {
    return CelFunctionBinding.from(
        TRIMMED, Object.class, value -> value instanceof String text ? text.strip() : value);
  }

  /** The parsed expression with a call around the argument of each conversion. */
  static CelAbstractSyntaxTree in(CelAbstractSyntaxTree parsed) {
    CelMutableAst tree = CelMutableAst.fromCelAst(parsed);
    CelNavigableMutableExpr root = CelNavigableMutableAst.fromAst(tree).getRoot();
    long id = root.maxId();
    for (CelMutableExpr part : root.allNodes().map(CelNavigableMutableExpr::expr).toList()) {
      if (part.getKind() == CelExpr.ExprKind.Kind.CALL
          && CONVERSIONS.contains(part.call().function())
          && part.call().args().size() == 1) {
        CelMutableCall trimmed = CelMutableCall.create(TRIMMED, part.call().args().getFirst());
        part.call().setArg(0, CelMutableExpr.ofCall(++id, trimmed));
      }
    }
    return tree.toParsedAst(true);
  }
}
