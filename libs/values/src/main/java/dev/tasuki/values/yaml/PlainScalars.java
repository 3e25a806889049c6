package dev.tasuki.values.yaml;

import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.ExactNumbers;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Place;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import java.math.BigDecimal;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.resolver.ScalarResolver;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** What unquoted text means in YAML 1.2's core schema: {@code yes} is text, {@code 0o17} is 15. */
final class PlainScalars {
  private static final ScalarResolver RESOLVER = new CoreSchema().getScalarResolver();

  private PlainScalars() {}

  static YamlNode read(String text, Place place, ScalarLayout layout, Problems problems) {
    // No word of the schema is longer than "false", and its patterns cost time.
    boolean word = text.length() > "false".length() && Character.isLetter(text.charAt(0));
    Tag tag = word ? Tag.STR : RESOLVER.resolve(text, true);
    if (tag.equals(Tag.NULL)) {
      return new YamlNode.Nothing(place);
    }
    Object value = text;
    try {
      if (tag.equals(Tag.BOOL)) {
        value = Boolean.parseBoolean(text);
      } else if (tag.equals(Tag.INT)) {
        value = whole(text);
      } else if (tag.equals(Tag.FLOAT)) {
        value = real(text);
      }
    } catch (NumberFormatException e) {
      problems.add(
          Problem.error(RunbookError.VALUE_OUT_OF_BOUNDS, place, Text.of("number.too-large", text))
              .withHint(Text.of("number.too-large.hint")));
    }
    return new YamlNode.Scalar(place, text, YamlNode.Style.PLAIN, value, layout);
  }

  private static Long whole(String text) {
    if (text.startsWith("0x")) {
      return Long.parseLong(text.substring(2), 16);
    }
    if (text.startsWith("0o")) {
      return Long.parseLong(text.substring(2), 8);
    }
    return Long.parseLong(text);
  }

  private static Number real(String text) {
    double value = Double.parseDouble(text);
    if (!Double.isFinite(value)) {
      throw new NumberFormatException(text);
    }
    return ExactNumbers.real(new BigDecimal(text));
  }
}
