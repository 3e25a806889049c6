package dev.tasuki.runbook.expression;

import static dev.tasuki.values.altered.Alterations.NONE;

import dev.cel.common.ast.CelExpr;
import dev.tasuki.values.altered.Alterations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Traces one of CEL's macros, which its parser has expanded to a loop with an accumulator. */
record TracedMacro(TraceScope scope, CelExpr.CelComprehension loop) {
  private static final String CONDITIONAL = "_?_:_";

  Alterations result() {
    if (loop.loopStep().getKind() == CelExpr.ExprKind.Kind.IDENT) {
      // cel.bind and optMap never iterate. Their variable is the accumulator.
      return scope
          .with(loop.accuVar(), scope.evaluated(loop.accuInit()), scope.of(loop.accuInit()))
          .of(loop.result());
    }
    Alterations range = scope.of(loop.iterRange());
    if (range.whole().isPresent()) {
      return range;
    }
    Optional<Object> values = scope.value(loop.iterRange());
    List<TraceScope> items = new ArrayList<>();
    switch (values.orElse("")) {
      case List<?> list -> list.forEach(it -> items.add(item(it, range.part(items.size()))));
      case Map<?, ?> map -> map.keySet().forEach(key -> items.add(item(key, NONE)));
      default -> items.add(scope.with(loop.iterVar(), Optional.empty(), range.anyPart()));
    }
    return loop.accuInit().getKind() == CelExpr.ExprKind.Kind.LIST
        ? collected(range, items, values.filter(List.class::isInstance).isPresent())
        : tested(range, items);
  }

  private TraceScope item(Object value, Alterations altered) {
    return scope.with(loop.iterVar(), Optional.of(value), altered);
  }

  /** The step of map and filter is {@code list + [element]}, with or without a condition. */
  private Alterations collected(Alterations range, List<TraceScope> items, boolean inOrder) {
    CelExpr.CelCall step = loop.loopStep().call();
    boolean filters = step.function().equals(CONDITIONAL);
    CelExpr.CelCall append = filters ? step.args().get(1).call() : step;
    CelExpr element = append.args().getLast().list().elements().getFirst();
    List<Alterations> kept = new ArrayList<>();
    boolean positionsKnown = inOrder;
    for (TraceScope item : items) {
      if (filters) {
        Alterations condition = item.of(step.args().getFirst());
        if (!condition.none()) {
          return condition.derived();
        }
        Optional<Object> holds = item.value(step.args().getFirst());
        positionsKnown &= holds.isPresent();
        if (holds.orElse(!scope.ahead()).equals(false)) {
          continue;
        }
      }
      kept.add(item.of(element));
    }
    Alterations list = Alterations.ofItems(kept);
    return range.shape().and(positionsKnown ? list : list.anyPart().under(Alterations.EVERY));
  }

  /** One real item can decide all and exists, but exists_one depends on every item. */
  private Alterations tested(Alterations range, List<TraceScope> items) {
    CelExpr.CelCall step = loop.loopStep().call();
    boolean counts = step.function().equals(CONDITIONAL);
    CelExpr condition = counts ? step.args().getFirst() : step.args().getLast();
    Alterations all = range.shape();
    for (TraceScope item : items) {
      Alterations one = item.of(condition);
      if (!counts && one.none() && item.is(condition, step.function().equals("_||_"))) {
        return NONE;
      }
      all = all.and(one);
    }
    return all.derived();
  }
}
