package dev.tasuki.runbook.expression;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelFunctionBinding;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * {@code unlessBrief(params.steady, "20s")} is 20 seconds, unless {@code steady} is under a minute.
 * Then it is 5 seconds, or the duration in a third argument.
 */
final class UnlessBriefFunction {
  private static final String NAME = "unlessBrief";
  private static final String OF_TWO = "unlessBrief_duration_string";
  private static final String OF_THREE = "unlessBrief_duration_string_string";

  // Open runs replay with these values, so they must not change.
  private static final Duration BRIEF_UNDER = Duration.ofMinutes(1);
  private static final String SHORTEST_INTERVAL = "5s";

  private UnlessBriefFunction() {}

  static CelFunctionDecl declaration() {
    return CelFunctionDecl.newFunctionDeclaration(
        NAME,
        CelOverloadDecl.newGlobalOverload(
            OF_TWO, SimpleType.DURATION, SimpleType.DURATION, SimpleType.STRING),
        CelOverloadDecl.newGlobalOverload(
            OF_THREE,
            SimpleType.DURATION,
            SimpleType.DURATION,
            SimpleType.STRING,
            SimpleType.STRING));
  }

  static Collection<CelFunctionBinding> bindings() {
    return CelFunctionBinding.fromOverloads(
        NAME,
        CelFunctionBinding.from(
            OF_TWO,
            Duration.class,
            String.class,
            (watch, usual) -> choose(watch, usual, SHORTEST_INTERVAL)),
        CelFunctionBinding.from(
            OF_THREE,
            List.of(Duration.class, String.class, String.class),
            given -> choose((Duration) given[0], (String) given[1], (String) given[2])));
  }

  /** Both texts are parsed, so that a test with a brief watch finds a mistake in the usual one. */
  private static Duration choose(Duration watch, String usualText, String briefText) {
    Duration usual = parse(usualText);
    Duration brief = parse(briefText);
    return watch.compareTo(BRIEF_UNDER) < 0 ? brief : usual;
  }

  private static Duration parse(String text) {
    return DurationText.parse(text)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "unlessBrief got \"" + text + "\"; expected a duration such as \"20s\""));
  }
}
