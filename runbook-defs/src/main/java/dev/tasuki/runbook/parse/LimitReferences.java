package dev.tasuki.runbook.parse;

import dev.tasuki.runbook.expression.TemplateText;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.yaml.YamlNode;
import dev.tasuki.values.yaml.YamlNode.Entry;
import dev.tasuki.values.yaml.YamlNode.Listing;
import dev.tasuki.values.yaml.YamlNode.Mapping;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes the value of a limit wherever an expression or a template reads {@code limits.NAME}. */
final class LimitReferences {
  private static final Set<String> EXPRESSIONS =
      Set.of("when", "until", "give-up", "happened", "assert", "in");
  private static final Set<String> NAMED_EXPRESSIONS = Set.of("set", "keep", "outputs");

  /** Below these keys stand inputs, whose names may be any word of the language. */
  private static final Set<String> INPUTS = Set.of("with", "guards", "premise");

  /** Below these, the next key is a name that the author chose. */
  private static final Set<String> NAMES = Set.of("parameters", "fields");

  /** Quoted text and comments are matched too, so that they are passed over. */
  private static final Pattern REFERENCE =
      Pattern.compile(
          "(?s)\"{3}.*?\"{3}|'{3}.*?'{3}|\\b[rR](?:\"[^\"]*+\"|'[^']*+')"
              + "|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]++|\\\\.)*+'|//[^\\n]*+"
              + "|(?<![\\w.?])limits\\.(\\w+)");

  /**
   * Replaces a limit whose error was already reported. It fits any type, to avoid follow-up errors.
   */
  private static final String UNKNOWN = "dyn(0)";

  private final BiFunction<String, Place, Optional<Limit>> limits;

  /** {@code limits} is asked for each reference, with its name and place. */
  LimitReferences(BiFunction<String, Place, Optional<Limit>> limits) {
    this.limits = limits;
  }

  private enum Slot {
    LANGUAGE,
    NAMES,
    EXPRESSION,
    NAMED_EXPRESSIONS,
    TEMPLATES
  }

  Mapping inDefinition(Mapping root) {
    return mapping(root, Slot.LANGUAGE);
  }

  Mapping inTexts(Mapping root) {
    return mapping(root, Slot.TEMPLATES);
  }

  private Mapping mapping(Mapping map, Slot slot) {
    return new Mapping(
        map.place(),
        map.entries().stream()
            .map(entry -> new Entry(entry.key(), node(entry.value(), below(slot, entry.name()))))
            .toList());
  }

  private static Slot below(Slot slot, String key) {
    return switch (slot) {
      case TEMPLATES -> Slot.TEMPLATES;
      case NAMES -> Slot.LANGUAGE;
      case NAMED_EXPRESSIONS -> Slot.EXPRESSION;
      case LANGUAGE, EXPRESSION -> {
        if (INPUTS.contains(key)) {
          yield Slot.TEMPLATES;
        }
        if (NAMED_EXPRESSIONS.contains(key)) {
          yield Slot.NAMED_EXPRESSIONS;
        }
        if (NAMES.contains(key)) {
          yield Slot.NAMES;
        }
        yield EXPRESSIONS.contains(key) ? Slot.EXPRESSION : Slot.LANGUAGE;
      }
    };
  }

  private YamlNode node(YamlNode node, Slot slot) {
    return switch (node) {
      case Mapping map -> mapping(map, slot);
      case Listing list -> {
        Slot items = slot == Slot.EXPRESSION ? Slot.TEMPLATES : slot;
        yield new Listing(
            list.place(), list.items().stream().map(item -> node(item, items)).toList());
      }
      case Scalar scalar when scalar.text().contains("limits.") ->
          slot == Slot.EXPRESSION ? expression(scalar) : template(scalar);
      case Scalar _, YamlNode.Nothing _ -> node;
    };
  }

  private Scalar expression(Scalar scalar) {
    String filled = code(scalar, scalar.text(), 0);
    return scalar.rewritten(filled, filled);
  }

  private String code(Scalar scalar, String code, int offset) {
    return REFERENCE
        .matcher(code)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                found.group(1) == null
                    ? found.group()
                    : limits
                        .apply(
                            found.group(1),
                            scalar.placeOf(offset + found.start(), found.group().length()))
                        .map(Limit::literal)
                        .orElse(UNKNOWN)));
  }

  /** A limit that stands alone in its braces becomes plain text, which titles can show. */
  private Scalar template(Scalar scalar) {
    TemplateText template = TemplateText.parse(scalar.text());
    StringBuilder filled = new StringBuilder(scalar.text());
    for (TemplateText.Part part : template.parts().reversed()) {
      if (!(part instanceof TemplateText.Code code)) {
        continue;
      }
      int end = code.offset() + code.text().length();
      Matcher alone = REFERENCE.matcher(code.text().strip());
      Optional<Limit> limit =
          alone.matches() && alone.group(1) != null
              ? limits.apply(alone.group(1), scalar.placeOf(code.offset(), code.text().length()))
              : Optional.empty();
      if (limit.isEmpty()) {
        filled.replace(code.offset(), end, code(scalar, code.text(), code.offset()));
      } else if (template.single().isPresent()) {
        return scalar.rewritten(limit.get().shown(), limit.get().written());
      } else {
        filled.replace(code.offset() - "${".length(), end + "}".length(), limit.get().shown());
      }
    }
    return scalar.rewritten(filled.toString(), filled.toString());
  }
}
