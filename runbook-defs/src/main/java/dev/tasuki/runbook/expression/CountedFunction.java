package dev.tasuki.runbook.expression;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelFunctionBinding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * {@code counted(n, "pod")} is {@code 1 pod} or {@code 2 pods}; where more than an s changes,
 * {@code counted(n, "pod is", "pods are")}. The number may be text, as it is in many answers of
 * AWS.
 */
final class CountedFunction {
  static final String NAME = "counted";

  private static final CelType TEXT = SimpleType.STRING;
  private static final List<Count> COUNTS =
      List.of(
          new Count(SimpleType.INT, Long.class),
          new Count(SimpleType.DOUBLE, Double.class),
          new Count(TEXT, String.class));

  private CountedFunction() {}

  private record Count(CelType type, Class<?> value) {
    String overload(int words) {
      return NAME + "_" + type.name() + "_string".repeat(words);
    }
  }

  static CelFunctionDecl declaration() {
    List<CelOverloadDecl> all = new ArrayList<>();
    for (Count count : COUNTS) {
      all.add(CelOverloadDecl.newGlobalOverload(count.overload(1), TEXT, count.type(), TEXT));
      all.add(CelOverloadDecl.newGlobalOverload(count.overload(2), TEXT, count.type(), TEXT, TEXT));
    }
    return CelFunctionDecl.newFunctionDeclaration(NAME, all);
  }

  static Collection<CelFunctionBinding> bindings() {
    List<CelFunctionBinding> all = new ArrayList<>();
    for (Count count : COUNTS) {
      all.add(
          CelFunctionBinding.from(
              count.overload(1),
              count.value(),
              String.class,
              (number, one) -> counted(number, one, one + "s")));
      all.add(
          CelFunctionBinding.from(
              count.overload(2),
              List.of(count.value(), String.class, String.class),
              given -> counted(given[0], given[1], given[2])));
    }
    return CelFunctionBinding.fromOverloads(NAME, all);
  }

  private static String counted(Object count, Object one, Object several) {
    String number = OlderValues.text(count).orElseThrow();
    return number + " " + (number.equals("1") ? one : several);
  }
}
