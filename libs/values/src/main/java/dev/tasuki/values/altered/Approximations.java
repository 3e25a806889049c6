package dev.tasuki.values.altered;

import dev.tasuki.values.altered.Alteration.Kind;
import dev.tasuki.values.json.ExactNumbers;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Observes whether an expression computes with something less than a value. Expressions pass a list
 * with nulls and a large number on whole, but they compute with the other items and with the
 * nearest double.
 */
public final class Approximations {
  private static final ScopedValue<Set<Kind>> REPORTED = ScopedValue.newInstance();

  private Approximations() {}

  /** Runs an evaluation, and returns one of its approximations. */
  public static Optional<Kind> in(Runnable evaluation) {
    Set<Kind> reported = EnumSet.noneOf(Kind.class);
    ScopedValue.where(REPORTED, reported).run(evaluation);
    return reported.stream().findFirst();
  }

  /** Outside {@link #in}, a report is ignored. */
  public static void report(Kind kind) {
    if (REPORTED.isBound()) {
      REPORTED.get().add(kind);
    }
  }

  /** Whether a JSON value has a large number, or a list with a null. */
  public static boolean arePossibleIn(@Nullable Object json) {
    return switch (json) {
      case null -> false;
      case List<?> items -> items.stream().anyMatch(item -> item == null || arePossibleIn(item));
      case Map<?, ?> fields -> fields.values().stream().anyMatch(Approximations::arePossibleIn);
      default -> ExactNumbers.isLarge(json);
    };
  }
}
