package dev.tasuki.catalogue.value;

import dev.tasuki.catalogue.ContractSchema;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.type.SizeUnit;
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
  public record BrokenLimit(LimitKind kind, Text message) {}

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
            Text.of(
                "input.not-one-of",
                input.name(),
                shown.apply(text),
                String.join(", ", input.words())));
      }
      if (input.pattern().filter(pattern -> !WholeMatch.fits(pattern, text)).isPresent()) {
        return broken(
            LimitKind.PATTERN,
            Text.of(
                "input.does-not-match", input.name(), shown.apply(text), input.pattern().get()));
      }
    }
    if (!type.equals(input.type())) {
      return Optional.empty();
    }
    return switch (value) {
      case String text when type instanceof ValueType.Span ->
          bounds(text, SizeUnit.NONE, written -> DurationText.parse(written).orElseThrow());
      case String text -> size(text.codePointCount(0, text.length()), SizeUnit.CHARACTERS);
      case Collection<?> items -> size(items.size(), SizeUnit.ITEMS);
      case Object number -> size(number, SizeUnit.NONE);
    };
  }

  private Optional<BrokenLimit> size(Object number, SizeUnit unit) {
    return bounds(new BigDecimal(number.toString()).toPlainString(), unit, BigDecimal::new);
  }

  private <T extends Comparable<T>> Optional<BrokenLimit> bounds(
      String written, SizeUnit unit, Function<String, T> parser) {
    T value = parser.apply(written);
    if (input.min().map(parser).filter(min -> value.compareTo(min) < 0).isEmpty()
        && input.max().map(parser).filter(max -> value.compareTo(max) > 0).isEmpty()) {
      return Optional.empty();
    }
    return broken(
        LimitKind.BOUNDS,
        Text.of(
            "value.wrong-kind",
            Text.of("subject.input", input.name()),
            unit.of(shown.apply(written)),
            range(unit)));
  }

  private Text range(SizeUnit unit) {
    String min = input.min().orElse("");
    String max = input.max().orElse("");
    if (max.isEmpty()) {
      return unit.atLeast(min);
    }
    return min.isEmpty() ? unit.atMost(max) : unit.between(min, max);
  }

  private static Optional<BrokenLimit> broken(LimitKind kind, Text message) {
    return Optional.of(new BrokenLimit(kind, message));
  }
}
