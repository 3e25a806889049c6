package dev.tasuki.activities.gitops.render.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BigIntegerNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigInteger;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.events.ScalarEvent;

/** What Go's YAML parser, which Kubernetes uses, takes a scalar for. */
final class YamlScalars {
  private static final Pattern TRUE = Pattern.compile("y|Y|yes|Yes|YES|true|True|TRUE|on|On|ON");
  private static final Pattern FALSE =
      Pattern.compile("n|N|no|No|NO|false|False|FALSE|off|Off|OFF");
  private static final Pattern NULL = Pattern.compile("|~|null|Null|NULL");
  private static final Pattern WHOLE =
      Pattern.compile("([-+]?)(?:0[xX](\\p{XDigit}+)|0[bB]([01]+)|0[oO]?([0-7]+)|(0|[1-9]\\d*))");
  private static final int[] RADIXES = {16, 2, 8, 10};
  private static final Pattern DECIMAL =
      Pattern.compile("[-+]?(?:\\.\\d+|\\d+(?:\\.\\d*)?)(?:[eE][-+]?\\d+)?");
  private static final int LONGEST_NUMBER = 100;

  private YamlScalars() {}

  static JsonNode of(ScalarEvent scalar) {
    boolean typed =
        scalar
            .getTag()
            .map(tag -> tag.matches("tag:yaml.org,2002:(int|float|bool|null)"))
            .orElse(scalar.isPlain());
    return typed ? plain(scalar.getValue()) : TextNode.valueOf(scalar.getValue());
  }

  /** The value of a scalar without quotes. */
  private static JsonNode plain(String text) {
    if (text.length() > LONGEST_NUMBER) {
      return TextNode.valueOf(text);
    }
    if (NULL.matcher(text).matches()) {
      return NullNode.getInstance();
    }
    if ("+-.0123456789".indexOf(text.charAt(0)) >= 0) {
      return number(text.replace("_", "")).orElseGet(() -> TextNode.valueOf(text));
    }
    if (TRUE.matcher(text).matches()) {
      return BooleanNode.TRUE;
    }
    return FALSE.matcher(text).matches() ? BooleanNode.FALSE : TextNode.valueOf(text);
  }

  private static Optional<JsonNode> number(String text) {
    Matcher whole = WHOLE.matcher(text);
    for (int form = 0; whole.matches() && form < RADIXES.length; form++) {
      String digits = whole.group(form + 2);
      if (digits != null) {
        return Optional.of(smallest(new BigInteger(whole.group(1) + digits, RADIXES[form])));
      }
    }
    double value = DECIMAL.matcher(text).matches() ? Double.parseDouble(text) : Double.NaN;
    if (!Double.isFinite(value)) {
      return Optional.empty();
    }
    boolean isWhole = value == Math.rint(value) && Math.abs(value) < 1e18;
    return Optional.of(
        isWhole ? smallest(BigInteger.valueOf((long) value)) : DoubleNode.valueOf(value));
  }

  /** The node that the same number in JSON is read as, so that the two are equal. */
  private static JsonNode smallest(BigInteger number) {
    if (number.bitLength() < Integer.SIZE) {
      return IntNode.valueOf(number.intValue());
    }
    return number.bitLength() < Long.SIZE
        ? LongNode.valueOf(number.longValue())
        : BigIntegerNode.valueOf(number);
  }
}
