package dev.tasuki.configuration.policy;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.CrossReferences.Kind;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Reads {@code freezes}: times in which nothing is changed. */
public final class FreezesReader {
  private static final List<String> DAYS =
      Arrays.stream(DayOfWeek.values()).map(Freeze::word).toList();
  private static final ValueForm<LocalTime> TIME =
      ValueForms.time(LocalTime::parse, Text.of("noun.time"), Text.of("freeze.time.hint", "18:00"));

  private FreezesReader() {}

  public static Freeze freeze(String name, Binder in) {
    return freeze(name, in.has("days") ? weekly(in) : once(in), in);
  }

  /** One that a user declares, which needs no times. */
  public static Freeze untilLifted(String name, Binder in) {
    return freeze(name, new Freeze.Once(Instant.MIN, Instant.MAX), in);
  }

  private static Freeze freeze(String name, Freeze.When when, Binder in) {
    return new Freeze(
        name,
        when,
        in.values("targets", ValueForms.declared(Kind.TARGET)),
        in.texts("environments"),
        in.values("approvers", ValueForms.declared(Kind.GROUP)),
        in.yaml().text("reason").orElse(""));
  }

  private static Freeze.When once(Binder in) {
    Instant from = in.required("from", ValueForms::instant).orElse(Instant.MIN);
    Instant until = in.required("until", ValueForms::instant).orElse(Instant.MAX);
    if (!until.isAfter(from)) {
      in.refuse(
          "until",
          Text.of("freeze.ends-before-start", until),
          Text.of("freeze.ends-before-start.hint"));
    }
    return new Freeze.Once(from, until);
  }

  private static Freeze.When weekly(Binder in) {
    return new Freeze.Weekly(
        in.values("days", FreezesReader::day),
        in.required("from", TIME).orElse(LocalTime.MIN),
        in.required("until", TIME).orElse(LocalTime.MAX),
        in.required("zone", ValueForms.ZONE).orElse(ZoneOffset.UTC));
  }

  public static Optional<DayOfWeek> day(Scalar value, Binder in) {
    return DAYS.contains(value.text())
        ? Optional.of(DayOfWeek.of(DAYS.indexOf(value.text()) + 1))
        : in.isNo(
            value,
            Text.of("noun.day"),
            Text.of("name.known", Text.of("known.days"), String.join(", ", DAYS)));
  }
}
