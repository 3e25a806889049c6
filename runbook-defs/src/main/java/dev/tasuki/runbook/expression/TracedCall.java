package dev.tasuki.runbook.expression;

import static dev.tasuki.values.altered.Alterations.NONE;

import dev.cel.common.ast.CelExpr;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.type.CompletedRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Traces a function or operator. Its result counts as altered if any argument is, unless the
 * function is known here to only select or rearrange the parts of its arguments.
 */
final class TracedCall {
  private final TraceScope scope;
  private final CelExpr call;
  private final List<CelExpr> arguments;

  TracedCall(TraceScope scope, CelExpr call) {
    this.scope = scope;
    this.call = call;
    this.arguments =
        Stream.concat(call.call().target().stream(), call.call().args().stream()).toList();
  }

  Alterations result() {
    return switch (call.call().function()) {
      case "_[_]", "_[?_]", "_?._" -> index();
      case "_?_:_" -> conditional();
      case "_&&_" -> logical(false);
      case "_||_" -> logical(true);
      case "_==_", "_!=_", "_<_", "_<=_", "_>_", "_>=_" -> comparison();
      case "@in" -> membership();
      case "size" -> argument(0).shape().derived();
      case "hasValue" -> argument(0).shape().ofPresentItems();
      case "dyn", "value", "of", "ofNonZeroValue", "withoutNulls" -> scope.of(arguments.getLast());
      case "or", "orValue" ->
          scope.value(arguments.getFirst()).isPresent()
              ? argument(0)
              : argument(0).and(argument(1));
      case "_+_" -> sum();
      case "take" -> take();
      case "distinct" -> argument(0).parts().isEmpty() ? argument(0) : computed();
      case "flatten" -> flatten();
      case "chunks" -> chunks();
      case "merge" -> merge();
      case "compact" -> compact();
      default -> computed();
    };
  }

  private Alterations argument(int position) {
    return position < arguments.size() ? scope.of(arguments.get(position)) : NONE;
  }

  private Alterations computed() {
    return arguments.stream().map(scope::of).reduce(NONE, Alterations::and).derived();
  }

  private Alterations index() {
    Alterations container = argument(0);
    if (container.incomplete().isPresent() && scope.value(call).isEmpty()) {
      return container.derived();
    }
    Alterations part =
        scope
            .value(arguments.getLast())
            .map(key -> container.part(key instanceof Number number ? number.longValue() : key))
            .orElseGet(() -> (scope.ahead() ? container.shape() : container).anyPart());
    return part.and(argument(1).derived());
  }

  private Alterations conditional() {
    Alterations branch =
        scope
            .value(arguments.getFirst())
            .map(holds -> argument(holds.equals(true) ? 1 : 2))
            .orElseGet(() -> argument(1).and(argument(2)));
    return argument(0).derived().and(branch);
  }

  /** A real operand that decides the result makes the other one irrelevant. */
  private Alterations logical(boolean decisive) {
    Alterations all = NONE;
    for (CelExpr operand : arguments) {
      Alterations one = scope.of(operand);
      if (one.none() && scope.is(operand, decisive)) {
        return NONE;
      }
      all = all.and(one);
    }
    return all.derived();
  }

  /** A list that already has more than N items still has, whichever items it lacks. */
  private Alterations comparison() {
    CelExpr left = arguments.getFirst();
    if (left.callOrDefault().function().equals("size")
        && scope.value(left).orElse(0) instanceof Long size
        && scope.value(arguments.getLast()).orElse(0) instanceof Long bound
        && size > bound) {
      Alterations counted = new TracedCall(scope, left).argument(0);
      return counted.shape().ofPresentItems().and(argument(1)).derived();
    }
    return computed();
  }

  private Alterations membership() {
    Alterations among = argument(1);
    if (scope.value(arguments.getLast()).filter(Map.class::isInstance).isPresent()) {
      among = among.shape();
    }
    return argument(0).and(scope.is(call, true) ? among.ofPresentItems() : among).derived();
  }

  private Alterations sum() {
    Alterations operands = Alterations.ofItems(List.of(argument(0), argument(1)));
    if (operands.none() || operands.anyPart().whole().isPresent()) {
      return operands.derived();
    }
    return joined(operands, arguments.stream().map(it -> scope.value(it).orElse("")).toList());
  }

  private Alterations flatten() {
    Alterations lists = argument(0);
    return scope
        .items(arguments.getFirst())
        .map(values -> joined(lists, values))
        .orElseGet(() -> lists.shape().and(moved(lists.anyPart())));
  }

  private static Alterations joined(Alterations lists, List<?> values) {
    Alterations shape = lists.shape().and(lists.anyPart().shape());
    List<Alterations> items = new ArrayList<>();
    // Items that follow an incomplete list are not at their real positions.
    Alterations displaced = NONE;
    for (int i = 0; i < values.size(); i++) {
      if (!(values.get(i) instanceof List<?> list)) {
        return shape.and(moved(lists.anyPart()));
      }
      Alterations one = lists.part(i);
      for (int at = 0; at < list.size(); at++) {
        items.add(one.part(at).and(displaced));
      }
      displaced = displaced.and(one.shape().derived());
    }
    return shape.and(Alterations.ofItems(items));
  }

  /** The alterations of a list whose items may now be at any position. */
  private static Alterations moved(Alterations list) {
    return list.shape().with(Alterations.EVERY, list.anyPart());
  }

  private Alterations take() {
    Alterations list = argument(0).and(argument(1).derived());
    Optional<List<?>> taken = scope.items(call);
    if (taken.isEmpty()) {
      return list;
    }
    int size = taken.get().size();
    Alterations first =
        list.shape()
            .and(Alterations.ofItems(IntStream.range(0, size).mapToObj(list::part).toList()));
    return scope.is(arguments.getLast(), (long) size) ? first.ofPresentItems() : first;
  }

  private Alterations chunks() {
    Alterations list = argument(0).and(argument(1).derived());
    return list.shape().with(Alterations.EVERY, moved(list));
  }

  private Alterations merge() {
    Object changes = scope.value(arguments.getLast()).orElse(Map.of());
    return withoutReplaced(argument(0), changes).and(argument(1));
  }

  private static Alterations withoutReplaced(Alterations record, Object changes) {
    if (!(OptionalOperands.ifPresent(changes) instanceof Map<?, ?> fields)) {
      return NONE;
    }
    Alterations rest = record;
    for (Map.Entry<?, ?> field : fields.entrySet()) {
      String name = String.valueOf(field.getKey());
      if (!CompletedRecord.absentIn(fields).contains(name)) {
        rest = rest.with(name, withoutReplaced(record.part(name), field.getValue()));
      }
    }
    return rest;
  }

  private Alterations compact() {
    List<?> names = scope.items(arguments.getLast()).orElse(List.of());
    return withoutFields(argument(0), names).and(argument(1).derived());
  }

  private static Alterations withoutFields(Alterations value, List<?> names) {
    Alterations rest = value;
    for (Object name : names) {
      // Positions and the key of every part are not fields.
      if (!name.toString().matches("\\d+|\\*")) {
        rest = rest.with(name.toString(), NONE);
      }
    }
    return rest.mapParts(part -> withoutFields(part, names));
  }
}
