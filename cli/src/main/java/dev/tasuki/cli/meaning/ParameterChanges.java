package dev.tasuki.cli.meaning;

import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.parse.Limit;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Finds the parameters that accept more than before, and the limits that have changed. */
record ParameterChanges(String path, Findings findings) {
  /** The differences of the others are left to the comparison of the whole definition. */
  void compare(Object owner, List<Parameter> before, List<Parameter> after) {
    for (Parameter now : after) {
      before.stream()
          .filter(old -> now.names().contains(old.name()) && isWider(old, now))
          .findFirst()
          .ifPresent(old -> {
            findings.add(
                ChangeKind.BOUND,
                path,
                Text.of("meaning.parameter.widened", now.name()),
                DiffLines.ofTrees(Json.tree(old), Json.tree(now)));
            findings.explain(owner, "parameters/" + old.name());
          });
    }
  }

  /** Whether a higher limit allows more or less is up to the expression that reads it. */
  void compareLimits(List<Limit> before, List<Limit> after) {
    for (Limit now : after) {
      for (Limit old : before) {
        if (old.name().equals(now.name()) && old.file().equals(now.file())) {
          compareLimit(old, now);
        }
      }
    }
  }

  private void compareLimit(Limit old, Limit now) {
    if (!old.shown().equals(now.shown())) {
      findings.add(
          ChangeKind.BOUND,
          path,
          Text.of("meaning.limit.changed", now.name(), old.shown(), now.shown()));
    }
    if (isWider(old.declared(), now.declared())) {
      findings.add(
          ChangeKind.BOUND,
          path,
          Text.of("meaning.limit.widened", now.name()),
          DiffLines.ofTrees(Json.tree(old.declared()), Json.tree(now.declared())));
    }
  }

  /** Two patterns or types cannot be ordered, so any other one counts as wider. */
  private static boolean isWider(Parameter old, Parameter now) {
    return old.type() != now.type()
        || !old.of().equals(now.of())
        || (old.pattern().isPresent() && !old.pattern().equals(now.pattern()))
        || (!old.choices().isEmpty()
            && (now.choices().isEmpty() || !old.choices().containsAll(now.choices())))
        || isPassed(old.min(), now.min(), -1)
        || isPassed(old.max(), now.max(), 1);
  }

  private static boolean isPassed(Optional<Object> old, Optional<Object> now, int direction) {
    if (old.isEmpty() || old.equals(now)) {
      return false;
    }
    Optional<BigDecimal> from = amount(old.get());
    Optional<BigDecimal> to = now.flatMap(ParameterChanges::amount);
    return from.isEmpty() || to.isEmpty() || to.get().subtract(from.get()).signum() == direction;
  }

  private static Optional<BigDecimal> amount(Object bound) {
    if (bound instanceof Number number) {
      return Optional.of(new BigDecimal(number.toString()));
    }
    return bound.toString().startsWith("PT")
        ? Optional.of(BigDecimal.valueOf(Duration.parse(bound.toString()).toMillis()))
        : Optional.empty();
  }
}
