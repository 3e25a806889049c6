package dev.tasuki.catalogue.value;

import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.type.ValueType;
import dev.tasuki.values.type.WholeMatch;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The words, pattern and bounds of one input. The checker, a held run and the worker all ask here,
 * so that they agree. Patterns are RE2, and characters are counted as code points.
 */
public final class InputLimits {
  private final ContractSchema.Input input;
  private final UnaryOperator<String> shown;

  /** {@code shown} gives a value as messages quote it. */
  public InputLimits(ContractSchema.Input input, UnaryOperator<String> shown) {
    this.input = input;
    this.shown = shown;
  }

  public enum LimitKind {
    WORDS,
    PATTERN,
    BOUNDS
  }

  /** The first limit that a value does not keep. */
  public record BrokenLimit(LimitKind kind, String message) {}

  /**
   * What is wrong with a value that has the right type.
   *
   * @param type of the value. Bounds are those of the whole input, and not of what stands in it
   * @param value text (a duration too), a number, or the items or entries
   */
  public Optional<BrokenLimit> brokenBy(ValueType type, Object value) {
    if (value instanceof String text && !(type instanceof ValueType.Span)) {
      if (!input.words().isEmpty() && !input.words().contains(text)) {
        return broken(
            LimitKind.WORDS,
            "the input \"%s\" is \"%s\", expected one of: %s"
                .formatted(input.name(), shown.apply(text), String.join(", ", input.words())));
      }
      if (input.pattern().filter(pattern -> !WholeMatch.fits(pattern, text)).isPresent()) {
        return broken(
            LimitKind.PATTERN,
            "the input \"%s\" is \"%s\", which does not match %s"
                .formatted(input.name(), shown.apply(text), input.pattern().get()));
      }
    }
    if (!type.equals(input.type())) {
      return Optional.empty();
    }
    return switch (value) {
      case String text when type instanceof ValueType.Span ->
          bounds(text, "", written -> DurationText.parse(written).orElseThrow());
      case String text -> size(text.codePointCount(0, text.length()), " characters");
      case Collection<?> items -> size(items.size(), " items");
      case Object number -> size(number, "");
    };
  }

  private Optional<BrokenLimit> size(Object number, String unit) {
    return bounds(new BigDecimal(number.toString()).toPlainString(), unit, BigDecimal::new);
  }

  private <T extends Comparable<T>> Optional<BrokenLimit> bounds(
      String written, String unit, Function<String, T> parser) {
    T value = parser.apply(written);
    if (input.min().map(parser).filter(min -> value.compareTo(min) < 0).isEmpty()
        && input.max().map(parser).filter(max -> value.compareTo(max) > 0).isEmpty()) {
      return Optional.empty();
    }
    return broken(
        LimitKind.BOUNDS,
        "the input \"%s\" is %s, expected %s%s%s"
            .formatted(
                input.name(),
                shown.apply(written + unit),
                input.min().map(min -> "at least " + min).orElse(""),
                input.min().isPresent() && input.max().isPresent() ? " and " : "",
                input.max().map(max -> "at most " + max).orElse("") + unit));
  }

  private static Optional<BrokenLimit> broken(LimitKind kind, String message) {
    return Optional.of(new BrokenLimit(kind, message));
  }
}
