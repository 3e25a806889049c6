package dev.tasuki.runbook.expression;

import dev.cel.common.CelValidationException;
import dev.tasuki.values.type.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * An expression without errors as rules look at it. What CEL writes as a macro, such as {@code
 * all}, is a {@link Loop}.
 */
public sealed interface ExpressionTree {
  /** As it is written, without types. Empty if it cannot be parsed, or is nested too deeply. */
  static Optional<ExpressionTree> written(String text) {
    try {
      return TreeReader.read(
          text, CelEnvironment.parse(text).result().getAst(), _ -> new ValueType.Dyn());
    } catch (CelValidationException malformed) {
      return Optional.empty();
    }
  }

  /**
   * Where it is marked in the expression, in {@code char}s: a call at its operator, a field at its
   * dot.
   */
  int offset();

  /** What CEL knows of its value. */
  ValueType type();

  /** Its parts, in the order in which they are written. */
  List<ExpressionTree> inside();

  /** As it is written, if it is a name with fields of fields; else empty. */
  default Optional<String> path() {
    return Optional.empty();
  }

  /** Whether this, or something in it, is such a one. */
  default boolean any(Predicate<ExpressionTree> wanted) {
    return wanted.test(this) || inside().stream().anyMatch(part -> part.any(wanted));
  }

  /** Text, a number, {@code true} or {@code false}. */
  record Constant(int offset, ValueType type, Object value) implements ExpressionTree {
    @Override
    public List<ExpressionTree> inside() {
      return List.of();
    }
  }

  record Name(int offset, ValueType type, String name) implements ExpressionTree {
    @Override
    public List<ExpressionTree> inside() {
      return List.of();
    }

    @Override
    public Optional<String> path() {
      return Optional.of(name);
    }
  }

  enum Reading {
    /** {@code a.b} or {@code a["b"]}: fails if it is not there. */
    PLAIN,
    /** {@code a.?b}: an optional. */
    OPTIONAL,
    /** {@code has(a.b)}. */
    ASKED
  }

  record Field(int offset, ValueType type, ExpressionTree of, String name, Reading reading)
      implements ExpressionTree {
    @Override
    public List<ExpressionTree> inside() {
      return List.of(of);
    }

    @Override
    public Optional<String> path() {
      String dot = reading == Reading.OPTIONAL ? ".?" : ".";
      return of.path().map(path -> path + dot + name);
    }
  }

  /**
   * A function or operator, by CEL's name, such as {@code _<_}.
   *
   * @param arguments what it is called on first, if it is called on something
   */
  record Call(int offset, ValueType type, String function, List<ExpressionTree> arguments)
      implements ExpressionTree {
    public Call {
      arguments = List.copyOf(arguments);
    }

    @Override
    public List<ExpressionTree> inside() {
      return arguments;
    }
  }

  /** A list that is written out. */
  record Items(int offset, ValueType type, List<ExpressionTree> items) implements ExpressionTree {
    public Items {
      items = List.copyOf(items);
    }

    @Override
    public List<ExpressionTree> inside() {
      return items;
    }
  }

  /** A map that is written out. */
  record Entries(int offset, ValueType type, List<Entry> entries) implements ExpressionTree {
    public Entries {
      entries = List.copyOf(entries);
    }

    @Override
    public List<ExpressionTree> inside() {
      List<ExpressionTree> parts = new ArrayList<>();
      entries.forEach(entry -> parts.addAll(List.of(entry.key(), entry.value())));
      return parts;
    }
  }

  /**
   * One entry.
   *
   * @param optional it is left out where its value is an empty optional
   */
  record Entry(ExpressionTree key, ExpressionTree value, boolean optional) {}

  /**
   * A comprehension that folds a list or a map's keys into one value.
   *
   * @param item the loop variable's name
   * @param gathered the accumulator's name
   * @param begins the accumulator's initial value
   * @param step its value after each item
   * @param result the final result, computed from the accumulator
   */
  record Loop(
      int offset,
      ValueType type,
      String item,
      ExpressionTree over,
      String gathered,
      ExpressionTree begins,
      ExpressionTree step,
      ExpressionTree result)
      implements ExpressionTree {
    @Override
    public List<ExpressionTree> inside() {
      return List.of(over, begins, step, result);
    }
  }
}
