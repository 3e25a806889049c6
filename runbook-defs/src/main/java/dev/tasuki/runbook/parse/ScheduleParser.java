package dev.tasuki.runbook.parse;

import dev.tasuki.problem.RunbookError;
import dev.tasuki.runbook.definition.Schedule;
import dev.tasuki.runbook.trigger.CronFields;
import dev.tasuki.values.problem.NearestName;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.type.DurationText;
import dev.tasuki.values.yaml.MappingReader;
import dev.tasuki.values.yaml.YamlNode.Scalar;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Optional;

/** Reads the keys of a trigger whose source is {@code schedule}. */
final class ScheduleParser {
  private static final int LONGEST = 100;

  /** Jitter and catch-up together stay within the day for which Temporal remembers a run. */
  private static final Duration LATEST = Duration.ofHours(12);

  private final FileContext file;

  ScheduleParser(FileContext file) {
    this.file = file;
  }

  Optional<Schedule> schedule(MappingReader reader, Optional<Scalar> source) {
    Optional<Scalar> cron = reader.scalar("cron");
    Optional<Scalar> zone = reader.scalar("zone");
    Optional<Duration> jitter = bounded(reader, "jitter", Duration.ZERO);
    Optional<Schedule.Overlap> overlap = reader.word("overlap", Keywords.OVERLAPS);
    Optional<Duration> catchUp = bounded(reader, "catch-up", Duration.ofMinutes(1));
    boolean paused = reader.bool("paused").orElse(false);
    if (source.filter(name -> name.text().equals(Keywords.SCHEDULE)).isEmpty()) {
      for (String key : new String[] {"cron", "zone", "jitter", "overlap", "catch-up", "paused"}) {
        file.misplaced(
            reader, key, "\"%s\" goes with \"source: schedule\", not with an alert".formatted(key));
      }
      return Optional.empty();
    }
    missing(reader, "cron", "write five fields: cron: \"0 3 * * 1\" is Mondays at 3:00");
    missing(reader, "zone", "write the time zone that it is meant in: zone: Asia/Tokyo");
    cron.ifPresent(this::checkCron);
    zone.ifPresent(this::checkZone);
    return cron.flatMap(
        fields ->
            zone.map(
                place ->
                    new Schedule(fields.text(), place.text(), jitter, overlap, catchUp, paused)));
  }

  private Optional<Duration> bounded(MappingReader reader, String key, Duration least) {
    Optional<Duration> time = reader.duration(key);
    if (time.filter(one -> one.compareTo(least) < 0 || one.compareTo(LATEST) > 0).isPresent()) {
      file.problems.error(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          reader.keyPlace(key),
          "%s is out of bounds".formatted(key),
          "write a duration from %s to 12h".formatted(DurationText.write(least)));
    }
    return time;
  }

  private void missing(MappingReader reader, String key, String hint) {
    if (reader.find(key).isEmpty()) {
      file.problems.error(
          RunbookError.KEY_MISSING,
          reader.keyPlace("source"),
          "the schedule has no \"%s\"".formatted(key),
          hint);
    }
  }

  private void checkCron(Scalar cron) {
    String why = cron.text().length() > LONGEST ? "it is longer than 100 characters" : flaw(cron);
    if (!why.isEmpty()) {
      file.problems.error(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          cron.place(),
          "\"cron\" is \"%s\", which is no schedule: %s".formatted(cron.text(), why),
          "five fields: minute, hour, day of month, month, day of week (\"0 3 * * 1\")");
    }
  }

  /** Empty if there is none. */
  private static String flaw(Scalar cron) {
    try {
      var _ = CronFields.of(cron.text());
      return "";
    } catch (IllegalArgumentException e) {
      return Optional.ofNullable(e.getMessage()).orElse("it cannot be read");
    }
  }

  private void checkZone(Scalar zone) {
    if (!ZoneId.getAvailableZoneIds().contains(zone.text())) {
      Problem problem =
          Problem.error(
              RunbookError.VALUE_OUT_OF_BOUNDS,
              zone.place(),
              "there is no time zone \"%s\"".formatted(zone.text()));
      file.problems.add(
          NearestName.of(zone.text(), ZoneId.getAvailableZoneIds())
              .map(name -> problem.withHint("did you mean \"" + name + "\"?"))
              .orElse(problem.withHint("write its IANA name, such as Asia/Tokyo or UTC")));
    }
  }
}
