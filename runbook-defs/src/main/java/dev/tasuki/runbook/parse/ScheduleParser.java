package dev.tasuki.runbook.parse;

import dev.tasuki.runbook.definition.Schedule;
import dev.tasuki.runbook.trigger.CronFields;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.message.Text;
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
        file.misplaced(reader, key, Text.of("schedule.key-on-alert", key));
      }
      return Optional.empty();
    }
    missing(reader, "cron", Text.of("schedule.fields.hint"));
    missing(reader, "zone", Text.of("schedule.zone.hint"));
    cron.ifPresent(this::checkCron);
    zone.ifPresent(this::checkZone);
    return cron.flatMap(fields ->
        zone.map(
            place -> new Schedule(fields.text(), place.text(), jitter, overlap, catchUp, paused)));
  }

  private Optional<Duration> bounded(MappingReader reader, String key, Duration least) {
    Optional<Duration> time = reader.duration(key);
    if (time.filter(one -> one.compareTo(least) < 0 || one.compareTo(LATEST) > 0).isPresent()) {
      file.problems.error(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          reader.keyPlace(key),
          Text.of("setting.out-of-bounds", key),
          Text.of("schedule.duration.hint", DurationText.write(least)));
    }
    return time;
  }

  private void missing(MappingReader reader, String key, Text hint) {
    if (reader.find(key).isEmpty()) {
      file.problems.error(
          RunbookError.KEY_MISSING,
          reader.keyPlace("source"),
          Text.of("schedule.key-missing", key),
          hint);
    }
  }

  private void checkCron(Scalar cron) {
    Text why = cron.text().length() > LONGEST ? Text.of("schedule.too-long") : flaw(cron);
    if (!why.isEmpty()) {
      file.problems.error(
          RunbookError.VALUE_OUT_OF_BOUNDS,
          cron.place(),
          Text.of("schedule.wrong", cron.text(), why),
          Text.of("schedule.wrong.hint"));
    }
  }

  /** The error in the cron expression; empty if it is valid. */
  private static Text flaw(Scalar cron) {
    try {
      var _ = CronFields.of(cron.text());
      return Text.EMPTY;
    } catch (CronFields.UnreadableLine e) {
      return e.why();
    } catch (IllegalArgumentException e) {
      return Optional.ofNullable(e.getMessage())
          .map(Text::literal)
          .orElse(Text.of("schedule.unreadable"));
    }
  }

  private void checkZone(Scalar zone) {
    if (!ZoneId.getAvailableZoneIds().contains(zone.text())) {
      Problem problem =
          Problem.error(
              RunbookError.VALUE_OUT_OF_BOUNDS,
              zone.place(),
              Text.of("schedule.zone-unknown", zone.text()));
      file.problems.add(
          NearestName.of(zone.text(), ZoneId.getAvailableZoneIds())
              .map(name -> problem.withHint(Text.of("name.nearest", name)))
              .orElse(problem.withHint(Text.of("schedule.zone-unknown.hint"))));
    }
  }
}
