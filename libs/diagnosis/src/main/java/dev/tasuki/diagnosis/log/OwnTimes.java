package dev.tasuki.diagnosis.log;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The times that similar lines name themselves. A program that buffers its output, or passes on a
 * file, writes its lines long after the fact.
 */
final class OwnTimes {
  private static final Pattern TIME =
      Pattern.compile(
          "(?:^\\[?|\\b(?:timestamp|time|ts|asctime)\"?[:=] ?\"?)([0-9]{4}-[0-9]{2}-[0-9]{2})[T ]([0-9]{2}:[0-9]{2}:[0-9]{2})(?:[.,][0-9]{1,9})?(Z|[-+][0-9]{2}:?[0-9]{2})?");
  private static final int HEAD = 200;
  private static final int PERIODS = 4;
  private static final Duration PAUSE = Duration.ofMinutes(10);
  private static final long LATE_SECONDS = 60;

  /** Every time zone differs from UTC by a multiple of so many seconds. */
  private static final long ZONE_STEP = 900;

  private final NavigableMap<LocalDateTime, LocalDateTime> periods = new TreeMap<>();
  private String zone = "";
  private boolean late;
  private boolean more;

  void add(LogLine line) {
    Matcher time = TIME.matcher(line.text()).region(0, Math.min(HEAD, line.text().length()));
    if (!time.find()) {
      return;
    }
    try {
      LocalDateTime own = LocalDateTime.parse(time.group(1) + "T" + time.group(2));
      zone = Objects.requireNonNullElse(time.group(3), "");
      long lag =
          line.at().getEpochSecond()
              - own.toEpochSecond(zone.isEmpty() ? ZoneOffset.UTC : ZoneOffset.of(zone));
      late |=
          (zone.isEmpty() ? Math.abs(Math.IEEEremainder((double) lag, ZONE_STEP)) : lag)
              > LATE_SECONDS;
      include(own);
    } catch (DateTimeException noTime) {
      // The kubelet's time is then the only one that this line has.
    }
  }

  private void include(LocalDateTime own) {
    Map.Entry<LocalDateTime, LocalDateTime> near = periods.floorEntry(own.plus(PAUSE));
    if (near != null && own.isBefore(near.getValue().plus(PAUSE))) {
      periods.remove(near.getKey());
      periods.put(
          own.isBefore(near.getKey()) ? own : near.getKey(),
          own.isAfter(near.getValue()) ? own : near.getValue());
    } else {
      periods.put(own, own);
    }
    if (periods.size() > PERIODS) {
      periods.pollLastEntry();
      more = true;
    }
  }

  /** The first periods, in the lines' own time zone. Absent if the kubelet's times say the same. */
  Optional<String> periods() {
    if (!late) {
      return Optional.empty();
    }
    return Optional.of(
        periods.entrySet().stream()
            .map(one ->
                one.getKey()
                    + zone
                    + (one.getKey().equals(one.getValue()) ? "" : " – " + one.getValue() + zone))
            .collect(Collectors.joining(", ", "", more ? ", …" : "")));
  }
}
