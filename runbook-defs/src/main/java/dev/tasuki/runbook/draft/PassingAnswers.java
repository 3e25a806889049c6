package dev.tasuki.runbook.draft;

import dev.tasuki.runbook.definition.Step;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the answers with which a test passes the conditions of steps, if those are simple. */
final class PassingAnswers {
  /** A field of a step or of the result, by itself or compared with a number or a text. */
  private static final Pattern FIELD =
      Pattern.compile("(?:result|steps\\.(\\w+))\\.(\\w+)(?: (==|!=|>=) (\\d{1,9}|\"[\\w-]*\"))?");

  private final Map<String, Map<String, Object>> answers = new LinkedHashMap<>();

  private PassingAnswers() {}

  /** By the ids of the steps; empty if a person has to think of them. */
  static Optional<Map<String, Object>> of(List<Step> steps) {
    PassingAnswers found = new PassingAnswers();
    return steps.stream().allMatch(found::passes)
        ? Optional.of(new LinkedHashMap<>(found.answers))
        : Optional.empty();
  }

  private boolean passes(Step step) {
    if (step instanceof Step.Assert check) {
      return fulfils(check.condition().text(), step);
    }
    if (!(step instanceof Step.Action action)) {
      return true;
    }
    answers.putIfAbsent(step.name(), new LinkedHashMap<>());
    if (action.with().get("exitCodes") instanceof List<?> codes) {
      answer(step.name(), "exitCode", codes.getFirst());
    }
    return action.keep().isEmpty()
        && action.until().map(until -> fulfils(until.condition().text(), step)).orElse(true);
  }

  private boolean fulfils(String condition, Step reader) {
    Matcher field = FIELD.matcher(condition.strip());
    if (!field.matches()) {
      return false;
    }
    String step = field.group(1) == null ? reader.name() : field.group(1);
    if (field.group(3) == null) {
      return answer(step, field.group(2), true);
    }
    String literal = field.group(4);
    boolean differs = field.group(3).equals("!=");
    return answer(
        step,
        field.group(2),
        literal.startsWith("\"")
            ? literal.replace("\"", "") + (differs ? "other" : "")
            : Long.valueOf(Long.parseLong(literal) + (differs ? 1 : 0)));
  }

  /** False if another condition needs another value there. */
  private boolean answer(String step, String field, Object value) {
    return answers
        .computeIfAbsent(step, _ -> new LinkedHashMap<>())
        .computeIfAbsent(field, _ -> value)
        .equals(value);
  }
}
