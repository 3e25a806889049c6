package dev.tasuki.runbook.check;

import dev.tasuki.runbook.expression.FunctionNames;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.MomentText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Suggests corrections for known CEL errors. */
public final class Advice {
  private static final Pattern TAKES = Pattern.compile("(\\S+) does not take \\((.*)\\)");
  private static final Pattern OTHER = Pattern.compile("optional\\((.*)\\)\\.\\((.*)\\)");
  private static final Pattern DAYS = Pattern.compile("['\"](\\d{1,4})d(?:(\\d{1,4})h)?['\"]");

  private static final Pattern MOMENT = Pattern.compile("timestamp\\(\\s*['\"]([^'\"]*)['\"]");

  private Advice() {}

  /**
   * The advice.
   *
   * @param complaint in Tasuki's words
   * @param expression as it is written
   */
  public static Optional<Text> on(String complaint, String expression) {
    if (complaint.equals("this is no duration")) {
      return Optional.of(duration(expression));
    }
    if (complaint.equals("this is no timestamp")) {
      Matcher moment = MOMENT.matcher(expression);
      return Optional.of(
          Text.of(
              "cel.timestamp.hint",
              moment.find()
                  ? MomentText.withOffset(moment.group(1)).orElse(MomentText.EXAMPLE)
                  : MomentText.EXAMPLE));
    }
    Matcher takes = TAKES.matcher(complaint);
    if (takes.find()) {
      return operands(takes.group(1), takes.group(2));
    }
    if (complaint.contains("token recognition error at: '='")
        || complaint.contains("extraneous input '='")
        || expression.matches("(?s).*[^=!<>]=[^=].*")) {
      return Optional.of(Text.of("cel.equals.hint"));
    }
    if (expression.matches("(?s).*\\s(and|or|not)\\s.*")) {
      return Optional.of(Text.of("cel.operators.hint"));
    }
    return Optional.empty();
  }

  private static Text duration(String expression) {
    Matcher days = DAYS.matcher(expression);
    if (!days.find()) {
      return Text.of("cel.duration.hint");
    }
    long hours = Long.parseLong(days.group(1)) * 24;
    hours += days.group(2) == null ? 0 : Long.parseLong(days.group(2));
    return Text.of("cel.days.hint", "duration(\"" + hours + "h\")");
  }

  private static Optional<Text> operands(String operator, String types) {
    if (types.contains(".(") && FunctionNames.global().contains(operator)) {
      return Optional.of(Text.of("cel.no-method.hint", operator));
    }
    Matcher other = OTHER.matcher(types);
    if (operator.equals("orValue") && other.matches()) {
      return Optional.of(Text.of("cel.default-type.hint", other.group(1), other.group(2)));
    }
    if (List.of("orValue", "hasValue", "or", "value").contains(operator)) {
      return Optional.of(Text.of("cel.never-absent.hint", operator));
    }
    boolean whole = types.matches(".*\\bint\\b.*");
    boolean real = types.matches(".*\\bdouble\\b.*");
    boolean text = types.matches(".*\\bstring\\b.*");
    boolean duration = types.matches(".*\\bduration\\b.*");
    if (whole && real && operator.matches("[-+*/%]")) {
      return Optional.of(Text.of("cel.int-and-double.hint"));
    }
    if (duration && text) {
      return Optional.of(Text.of("cel.duration-literal.hint"));
    }
    if (text && operator.equals("+")) {
      return Optional.of(Text.of("cel.to-text.hint"));
    }
    if (text && (whole || real)) {
      return Optional.of(Text.of("cel.text-and-number.hint"));
    }
    return Optional.empty();
  }
}
