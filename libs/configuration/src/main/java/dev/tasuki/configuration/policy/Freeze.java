package dev.tasuki.configuration.policy;

import dev.tasuki.runs.signed.FreezeRecord;
import dev.tasuki.runs.start.Target;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A change freeze, as defined in {@code tasuki.yml}.
 *
 * @param targets clusters and accounts; an account includes its clusters. If this and {@code
 *     environments} are both empty, the freeze applies everywhere
 * @param approvers groups, with {@code @}, that may exempt a step; if empty, nobody may
 */
public record Freeze(
    String name,
    When when,
    List<String> targets,
    List<String> environments,
    List<String> approvers,
    String reason) {
  public Freeze {
    targets = List.copyOf(targets);
    environments = List.copyOf(environments);
    approvers = List.copyOf(approvers);
  }

  /** When it is. */
  public sealed interface When {
    /** When it ends, if it is on now. */
    Optional<Instant> endIfOn(Instant now);

    String inWords();
  }

  /** From one moment until another. */
  public record Once(Instant from, Instant until) implements When {
    @Override
    public Optional<Instant> endIfOn(Instant now) {
      return Optional.of(until).filter(end -> !now.isBefore(from) && now.isBefore(end));
    }

    @Override
    public String inWords() {
      return from + " until " + (until.equals(Instant.MAX) ? "it is lifted" : until);
    }
  }

  /**
   * A weekly freeze in local time. When daylight saving skips a time, the moment of the transition
   * is used. When a time occurs twice, the freeze begins at the first occurrence and ends at the
   * second.
   *
   * @param days the days on which it begins
   * @param until the end time; on the next day if it is not after {@code from}
   */
  public record Weekly(List<DayOfWeek> days, LocalTime from, LocalTime until, ZoneId zone)
      implements When {
    public Weekly {
      days = List.copyOf(days);
    }

    @Override
    public Optional<Instant> endIfOn(Instant now) {
      LocalDate today = now.atZone(zone).toLocalDate();
      return endOf(today, now).or(() -> endOf(today.minusDays(1), now));
    }

    private Optional<Instant> endOf(LocalDate begins, Instant now) {
      if (!days.contains(begins.getDayOfWeek())) {
        return Optional.empty();
      }
      LocalDate ends = until.isAfter(from) ? begins : begins.plusDays(1);
      Instant begin = moments(begins.atTime(from)).getFirst();
      Instant end = moments(ends.atTime(until)).getLast();
      return Optional.of(end).filter(e -> !now.isBefore(begin) && now.isBefore(e));
    }

    /**
     * Returns the one or two instants at which the zone has this local time. If clocks skip that
     * time, returns the instant of the jump.
     */
    private List<Instant> moments(LocalDateTime shown) {
      List<ZoneOffset> offsets = zone.getRules().getValidOffsets(shown);
      return offsets.isEmpty()
          ? List.of(zone.getRules().getTransition(shown).getInstant())
          : offsets.stream().map(shown::toInstant).toList();
    }

    @Override
    public String inWords() {
      return String.join(", ", days.stream().map(Freeze::word).toList())
          + " "
          + from
          + " until "
          + until
          + " "
          + zone;
    }
  }

  /** One that a person declared. */
  public static Freeze of(FreezeRecord declared) {
    return new Freeze(
        declared.name(),
        new Once(declared.at(), declared.until().orElse(Instant.MAX)),
        declared.targets(),
        declared.environments(),
        declared.approvers(),
        declared.reason());
  }

  /** When it ends by itself, if it is on now; {@link Instant#MAX} for one that is to be lifted. */
  public Optional<Instant> endIfOn(Instant now) {
    return when.endIfOn(now);
  }

  /** Whether the freeze applies to this target, regardless of the time. */
  public boolean covers(Target place) {
    return (targets.isEmpty() && environments.isEmpty())
        || targets.contains(place.name())
        || targets.contains(place.account())
        || environments.contains(place.environment());
  }

  public static String word(DayOfWeek day) {
    return day.name().substring(0, 3).toLowerCase(Locale.ROOT);
  }
}
