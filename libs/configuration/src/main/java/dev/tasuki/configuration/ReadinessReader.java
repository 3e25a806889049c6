package dev.tasuki.configuration;

import dev.tasuki.configuration.binding.Binder;
import dev.tasuki.configuration.binding.Binder.ValueForm;
import dev.tasuki.configuration.binding.CrossReferences.Kind;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.policy.ApiReader;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads {@code readiness}. */
final class ReadinessReader {
  private static final ValueForm<LocalTime> TIME =
      ValueForms.time(
          text -> LocalTime.parse(text, DateTimeFormatter.ofPattern("H:mm")),
          Text.of("noun.time"),
          Text.of("write.quoted-example", "03:00"));
  private static final ValueForm<String> RUNBOOK = Binder.name(Text.of("noun.runbook"));
  private static final SortedMap<String, Mode> MODES =
      new TreeMap<>(Map.of("diagnose", Mode.DIAGNOSE, "dry-run", Mode.DRY_RUN));

  private ReadinessReader() {}

  static ReadinessSettings readiness(Binder in) {
    return new ReadinessSettings(
        in.value("at", TIME).orElse(LocalTime.of(3, 0)),
        in.value("report-at", TIME).orElse(LocalTime.of(8, 0)),
        in.required("zone", ReadinessReader::zone).orElse(ZoneOffset.UTC),
        in.yaml().word("mode", MODES).orElse(Mode.DRY_RUN),
        in.values("runbooks", RUNBOOK),
        in.values("targets", ValueForms.declared(Kind.TARGET)),
        in.list("samples", Text.of("subject.a.sample"), ReadinessReader::sample));
  }

  /** Temporal takes names, and no offsets. */
  private static Optional<ZoneId> zone(Scalar value, Binder in) {
    return ZoneId.getAvailableZoneIds().contains(value.text())
        ? Optional.of(ZoneId.of(value.text()))
        : in.isNo(value, Text.of("noun.zone"), Text.of("schedule.zone-unknown.hint"));
  }

  private static ReadinessSettings.Sample sample(Binder in) {
    return new ReadinessSettings.Sample(
        in.required("runbook", RUNBOOK).orElse(""),
        in.values("targets", ValueForms.declared(Kind.TARGET)),
        in.entries("with", entry -> ApiReader.text(entry, in)));
  }
}
