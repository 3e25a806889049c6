package dev.tasuki.runs.view;

import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenForm;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The reminder schedule of a run that waits for responders: after 15 minutes; after 30 minutes,
 * when the escalation groups are paged too; then at doubling times, and finally daily. Approval
 * requests follow the policy's schedule instead.
 */
public final class Reminders {
  private static final Duration FIRST = Duration.ofMinutes(15);
  private static final Duration LONGEST = Duration.ofDays(1);

  /** The number of the reminder that also pages the escalation groups. */
  public static final int ESCALATES = 2;

  private Reminders() {}

  /** How many reminders were due by then; 0 before the first. */
  public static int due(Instant since, Instant now) {
    int due = 0;
    Duration passed = Duration.between(since, now);
    Duration next = FIRST;
    while (next.compareTo(passed) <= 0) {
      due++;
      next = after(next);
    }
    return due;
  }

  /**
   * When the next reminder is due of what waits; empty where nothing does.
   *
   * @param paused since when the run is paused, if it is
   */
  public static Optional<Instant> next(RunView view, Optional<Instant> paused, Instant now) {
    return Stream.concat(paused.stream(), waits(view).stream())
        .map(since -> next(since, now))
        .min(Instant::compareTo);
  }

  private static Instant next(Instant since, Instant now) {
    Duration next = FIRST;
    while (!since.plus(next).isAfter(now)) {
      next = after(next);
    }
    return since.plus(next);
  }

  private static Duration after(Duration last) {
    Duration twice = last.multipliedBy(2);
    return twice.compareTo(LONGEST) <= 0 ? twice : last.plus(LONGEST);
  }

  /** A freeze ends by itself; nobody is reminded of it. */
  private static List<Instant> waits(RunView view) {
    return Stream.concat(
            view.open().held().stream().filter(held -> !Stopped.frozen(held)).map(HeldStep::since),
            view.open().forms().stream().map(OpenForm::asked))
        .toList();
  }
}
