package dev.tasuki.starter.slack.dialog;

import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.starter.plan.Plans;
import dev.tasuki.values.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a person adds to a command that changes something, once they have seen its plan: {@code
 * confirm:PLAN:NAME}.
 *
 * @param plan says which plan was shown
 * @param typed the name of the target, or {@code yes}
 */
record Confirmation(String plan, String typed) {
  private static final Pattern AT_END =
      Pattern.compile("(?:^|\\s)confirm:([0-9a-f]+):\\s*(\\S*)\\s*$");
  private static final String YES = "yes";
  private static final int DIGITS = 8;

  /** A command, and the confirmation that stood at its end. */
  record Split(String command, Optional<Confirmation> confirmation) {}

  static Split split(String text) {
    Matcher matcher = AT_END.matcher(text);
    return matcher.find()
        ? new Split(
            text.substring(0, matcher.start()).strip(),
            Optional.of(
                new Confirmation(matcher.group(1), TypedCommand.narrow(matcher.group(2)).strip())))
        : new Split(text.strip(), Optional.empty());
  }

  /** What is to be added for this plan; the name is left to the person. */
  static String asked(PlanAnswer plan) {
    return "confirm:" + planOf(plan) + ":";
  }

  boolean isOf(PlanAnswer shown) {
    return plan.equals(planOf(shown));
  }

  boolean counts(PlanAnswer shown) {
    return isOf(shown) && typed.equals(Plans.needsTypedTarget(shown) ? shown.target().name() : YES);
  }

  private static String planOf(PlanAnswer plan) {
    String digest =
        Json.digest(List.of(plan.definitionDigest(), plan.target().name(), plan.parameters()));
    return digest.substring(digest.length() - DIGITS);
  }
}
