package dev.tasuki.runbook.expression;

import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelFunctionBinding;
import dev.tasuki.incidents.rule.CalendarDays;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;

/**
 * {@code lastDay(known, 30, "Asia/Tokyo")} is the date of calendar day 30 in that zone, where the
 * day of {@code known} is day 1.
 */
final class LastDayFunction {
  private static final String NAME = "lastDay";
  private static final String OVERLOAD = "lastDay_timestamp_int_string";

  private LastDayFunction() {}

  static CelFunctionDecl declaration() {
    return CelFunctionDecl.newFunctionDeclaration(
        NAME,
        CelOverloadDecl.newGlobalOverload(
            OVERLOAD, SimpleType.STRING, SimpleType.TIMESTAMP, SimpleType.INT, SimpleType.STRING));
  }

  static Collection<CelFunctionBinding> bindings() {
    return CelFunctionBinding.fromOverloads(
        NAME,
        CelFunctionBinding.from(
            OVERLOAD,
            List.of(Instant.class, Long.class, String.class),
            given -> lastDay((Instant) given[0], (Long) given[1], (String) given[2])));
  }

  private static String lastDay(Instant known, long days, String zone) {
    if (days < 1 || !ZoneId.getAvailableZoneIds().contains(zone)) {
      throw new IllegalArgumentException(
          "lastDay got %d and \"%s\"; expected 1 or more days and a time zone such as Asia/Tokyo"
              .formatted(days, zone));
    }
    return new CalendarDays(ZoneId.of(zone), true).lastDay(known, days).toString();
  }
}
