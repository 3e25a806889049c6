package dev.tasuki.runbook.expression;

import dev.cel.common.CelValidationException;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Whether an expression is another one in other words. It may differ in quoted text that can only
 * end up in the result, and in reading {@code .ja} where the original reads {@code .en}. So it
 * decides as the original does, and has the types that were checked there. A language without
 * plurals may show the bare number of a {@code counted}.
 */
public final class TranslatedExpression {
  /** Functions that pass the text of their arguments on, and decide nothing by its words. */
  private static final Set<String> PASSING =
      Set.of("_+_", "join", "listed", "orValue", "optional.of", "of", WordFunctions.FILL);

  private final String language;
  private final List<CelExpr> translatable = new ArrayList<>();

  private TranslatedExpression(String language) {
    this.language = language;
  }

  /** False also if one of them cannot be parsed. */
  public static boolean fits(String original, String translated, String language) {
    try {
      TranslatedExpression comparison = new TranslatedExpression(language);
      CelExpr written = tree(original);
      CelExpr other = tree(translated);
      return comparison.same(written, other, true)
          || (isCounted(written)
              && comparison.same(written.call().args().getFirst(), other, false));
    } catch (CelValidationException unparsed) {
      return false;
    }
  }

  /** The quoted texts in which a translation may differ, and all readings of {@code .en}. */
  static List<CelExpr> shown(CelExpr tree) {
    TranslatedExpression comparison = new TranslatedExpression("");
    var _ = comparison.same(tree, tree, true);
    return comparison.translatable;
  }

  private static boolean isCounted(CelExpr tree) {
    return tree.getKind() == CelExpr.ExprKind.Kind.CALL
        && tree.call().function().equals(CountedFunction.NAME)
        && !tree.call().args().isEmpty();
  }

  private static CelExpr tree(String text) throws CelValidationException {
    return CelEnvironment.parse(text).result().getAst().getExpr();
  }

  /** {@code shown}: the value is only put into the result. */
  private boolean same(CelExpr a, CelExpr b, boolean shown) {
    boolean english =
        a.getKind() == CelExpr.ExprKind.Kind.SELECT && a.select().field().equals("en");
    if (english || (shown && a.getKind() == CelExpr.ExprKind.Kind.CONSTANT && isText(a))) {
      translatable.add(a);
    }
    return a.getKind() == b.getKind()
        && switch (a.getKind()) {
          case CONSTANT ->
              a.constant().equals(b.constant())
                  || (shown && isText(a) && isText(b) && places(a).containsAll(places(b)));
          case IDENT -> a.ident().equals(b.ident());
          case SELECT -> sameField(a.select(), b.select(), shown);
          case CALL -> sameCall(a.call(), b.call(), shown);
          case LIST ->
              a.list().optionalIndices().equals(b.list().optionalIndices())
                  && all(a.list().elements(), b.list().elements(), _ -> shown);
          case MAP -> sameMap(a.map(), b.map(), shown);
          case COMPREHENSION -> sameLoop(a.comprehension(), b.comprehension(), shown);
          case STRUCT, NOT_SET -> false;
        };
  }

  private boolean sameField(CelExpr.CelSelect a, CelExpr.CelSelect b, boolean shown) {
    boolean otherLanguage = shown && a.field().equals("en") && b.field().equals(language);
    return (otherLanguage || a.field().equals(b.field()))
        && a.testOnly() == b.testOnly()
        && same(a.operand(), b.operand(), false);
  }

  private boolean sameCall(CelExpr.CelCall a, CelExpr.CelCall b, boolean shown) {
    IntPredicate passedOn =
        switch (a.function()) {
          case "_?_:_", CountedFunction.NAME -> index -> index > 0;
          case "_[_]", "_[?_]" -> index -> index == 0;
          default -> _ -> PASSING.contains(a.function());
        };
    return a.function().equals(b.function())
        && a.target().isPresent() == b.target().isPresent()
        && all(arguments(a), arguments(b), index -> shown && passedOn.test(index));
  }

  private boolean sameMap(CelExpr.CelMap a, CelExpr.CelMap b, boolean shown) {
    return a.entries().size() == b.entries().size()
        && IntStream.range(0, a.entries().size())
            .allMatch(i -> {
              CelExpr.CelMap.Entry one = a.entries().get(i);
              CelExpr.CelMap.Entry other = b.entries().get(i);
              return one.optionalEntry() == other.optionalEntry()
                  && same(one.key(), other.key(), false)
                  && same(one.value(), other.value(), shown);
            });
  }

  private boolean sameLoop(CelExpr.CelComprehension a, CelExpr.CelComprehension b, boolean shown) {
    return a.iterVar().equals(b.iterVar())
        && a.accuVar().equals(b.accuVar())
        && same(a.iterRange(), b.iterRange(), false)
        && same(a.accuInit(), b.accuInit(), false)
        && same(a.loopCondition(), b.loopCondition(), false)
        && same(a.loopStep(), b.loopStep(), shown)
        && same(a.result(), b.result(), shown);
  }

  private boolean all(List<CelExpr> a, List<CelExpr> b, IntPredicate shown) {
    return a.size() == b.size()
        && IntStream.range(0, a.size()).allMatch(i -> same(a.get(i), b.get(i), shown.test(i)));
  }

  private static List<CelExpr> arguments(CelExpr.CelCall call) {
    List<CelExpr> all = new ArrayList<>();
    call.target().ifPresent(all::add);
    all.addAll(call.args());
    return all;
  }

  private static Set<String> places(CelExpr text) {
    return PhraseTexts.places(text.constant().stringValue());
  }

  private static boolean isText(CelExpr constant) {
    return constant.constant().getKind() == CelConstant.Kind.STRING_VALUE;
  }
}
