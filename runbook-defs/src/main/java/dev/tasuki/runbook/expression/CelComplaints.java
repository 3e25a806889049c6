package dev.tasuki.runbook.expression;

import dev.cel.common.CelErrorCode;
import dev.cel.common.CelIssue;
import dev.cel.runtime.CelEvaluationException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates CEL errors into Tasuki's messages. */
final class CelComplaints {
  private static final Pattern NO_OVERLOAD =
      Pattern.compile(
          "found no matching overload for '([^']+)' applied to '([^']*)'.*", Pattern.DOTALL);
  private static final Pattern NO_OVERLOAD_AT_RUN_TIME =
      Pattern.compile("No matching overload for function '([^']+)'.*", Pattern.DOTALL);
  private static final Pattern UNBOUND = Pattern.compile("\\(%[A-Za-z0-9_]+\\)");
  private static final Pattern LITERAL =
      Pattern.compile(
          "(duration|timestamp|regex) validation failed\\. Reason: (.*)",
          Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
  private static final Pattern SYNTAX =
      Pattern.compile(
          "(mismatched input|extraneous input|token recognition error at:) (.+)", Pattern.DOTALL);
  private static final Pattern OPERATOR = Pattern.compile("_(.+)_|(!|-)_");

  private CelComplaints() {}

  static Text atRunTime(CelEvaluationException e) {
    if (e.getErrorCode() == CelErrorCode.ITERATION_BUDGET_EXCEEDED) {
      return Text.of("cel.too-many-rounds", CelEnvironment.MOST_ITERATIONS);
    }
    String message = e.getMessage();
    if (message == null) {
      return Text.of("cel.failed");
    }
    return plain(message.replaceFirst("^evaluation error( at [^:]+:\\d+)?: ", ""));
  }

  static Text atCompileTime(List<CelIssue> issues) {
    return issues.isEmpty() ? Text.of("cel.not-compiled") : plain(issues.getFirst().getMessage());
  }

  /** One of CEL's messages, without its own names for operators and types. */
  static Text plain(String message) {
    return plain(message, Text.of("subject.this-literal"));
  }

  /** The same, where a literal that is no duration, timestamp or pattern is called {@code it}. */
  static Text plain(String message, Text it) {
    Matcher literal = LITERAL.matcher(message);
    if (literal.find()) {
      return switch (literal.group(1).toLowerCase(Locale.ROOT)) {
        case "duration" -> Text.of("cel.invalid-duration", it);
        case "timestamp" -> Text.of("cel.invalid-timestamp", it);
        default ->
            Text.of(
                "cel.invalid-pattern", it, literal.group(2).lines().findFirst().orElse("").strip());
      };
    }
    Matcher overload = NO_OVERLOAD.matcher(message);
    if (overload.matches()) {
      return Text.of("cel.no-overload", operator(overload.group(1)), types(overload.group(2)));
    }
    Matcher values = NO_OVERLOAD_AT_RUN_TIME.matcher(message);
    if (values.matches()) {
      return Text.of("cel.no-overload-in-run", operator(values.group(1)));
    }
    if (message.startsWith("mismatched input '<EOF>'")) {
      return Text.of("cel.ends-early");
    }
    int expecting = message.indexOf(" expecting {");
    String shorter = expecting > 0 ? message.substring(0, expecting) : message;
    return syntax(types(shorter.replace(" (in container '')", "")).strip());
  }

  static boolean isAboutLiteral(String message) {
    return LITERAL.matcher(message).find();
  }

  private static Text syntax(String message) {
    Matcher syntax = SYNTAX.matcher(message);
    if (!syntax.matches()) {
      return Text.literal(message);
    }
    return switch (syntax.group(1)) {
      case "mismatched input" -> Text.of("cel.mismatched", syntax.group(2));
      case "extraneous input" -> Text.of("cel.extraneous", syntax.group(2));
      default -> Text.of("cel.token", syntax.group(2));
    };
  }

  private static String operator(String name) {
    Matcher matcher = OPERATOR.matcher(name);
    if (!matcher.matches()) {
      return name;
    }
    return matcher.group(1) == null ? matcher.group(2) : matcher.group(1);
  }

  static String types(String text) {
    String inner =
        text.startsWith("(") && text.endsWith(")") ? text.substring(1, text.length() - 1) : text;
    return UNBOUND
        .matcher(inner)
        .replaceAll("")
        .replace("google.protobuf.Duration", "duration")
        .replace("google.protobuf.Timestamp", "timestamp")
        .replace("optional_type(", "optional(")
        .replace("_?_:_", "? :");
  }
}
