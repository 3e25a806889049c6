package dev.tasuki.runbook.expression;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelFunctionBinding;
import dev.tasuki.incidents.rule.CalendarDays;
import dev.tasuki.values.type.DurationText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the language adds to CEL for dates and durations.
 *
 * <p>{@code lastDay(known, 30, "Asia/Tokyo")} is the date of calendar day 30 in that zone, where
 * the day of {@code known} is day 1.
 *
 * <p>{@code unlessBrief(params.steady, "20s")} is 20 seconds, unless {@code steady} is under a
 * minute. Then it is 5 seconds, or the duration in a third argument.
 */
final class TimeFunctions {
  private static final String LAST_DAY = "lastDay";
  private static final String LAST_DAY_OVERLOAD = "lastDay_timestamp_int_string";
  private static final String UNLESS_BRIEF = "unlessBrief";
  private static final String OF_TWO = "unlessBrief_duration_string";
  private static final String OF_THREE = "unlessBrief_duration_string_string";

  // Open runs replay with these values, so they must not change.
  private static final Duration BRIEF_UNDER = Duration.ofMinutes(1);
  private static final String SHORTEST_INTERVAL = "5s";

  private TimeFunctions() {}

  static List<CelFunctionDecl> declarations() {
    return List.of(
        CelFunctionDecl.newFunctionDeclaration(
            LAST_DAY,
            CelOverloadDecl.newGlobalOverload(
                LAST_DAY_OVERLOAD,
                SimpleType.STRING,
                SimpleType.TIMESTAMP,
                SimpleType.INT,
                SimpleType.STRING)),
        CelFunctionDecl.newFunctionDeclaration(
            UNLESS_BRIEF,
            CelOverloadDecl.newGlobalOverload(
                OF_TWO, SimpleType.DURATION, SimpleType.DURATION, SimpleType.STRING),
            CelOverloadDecl.newGlobalOverload(
                OF_THREE,
                SimpleType.DURATION,
                SimpleType.DURATION,
                SimpleType.STRING,
                SimpleType.STRING)));
  }

  static List<CelFunctionBinding> bindings() {
    return Stream.of(
            CelFunctionBinding.fromOverloads(
                LAST_DAY,
                CelFunctionBinding.from(
                    LAST_DAY_OVERLOAD,
                    List.of(Instant.class, Long.class, String.class),
                    given -> lastDay((Instant) given[0], (Long) given[1], (String) given[2]))),
            CelFunctionBinding.fromOverloads(
                UNLESS_BRIEF,
                CelFunctionBinding.from(
                    OF_TWO,
                    Duration.class,
                    String.class,
                    (watch, usual) -> unlessBrief(watch, usual, SHORTEST_INTERVAL)),
                CelFunctionBinding.from(
                    OF_THREE,
                    List.of(Duration.class, String.class, String.class),
                    given ->
                        unlessBrief((Duration) given[0], (String) given[1], (String) given[2]))))
        .flatMap(Collection::stream)
        .toList();
  }

  private static String lastDay(Instant known, long days, String zone) {
    if (days < 1 || !ZoneId.getAvailableZoneIds().contains(zone)) {
      throw new IllegalArgumentException(
          "lastDay got %d and \"%s\"; expected 1 or more days and a time zone such as Asia/Tokyo"
              .formatted(days, zone));
    }
    return new CalendarDays(ZoneId.of(zone), true).lastDay(known, days).toString();
  }

  /** Both texts are parsed, so that a test with a brief watch finds a mistake in the usual one. */
  private static Duration unlessBrief(Duration watch, String usualText, String briefText) {
    Duration usual = parse(usualText);
    Duration brief = parse(briefText);
    return watch.compareTo(BRIEF_UNDER) < 0 ? brief : usual;
  }

  private static Duration parse(String text) {
    return DurationText.parse(text)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "unlessBrief got \"" + text + "\"; expected a duration such as \"20s\""));
  }
}
