package dev.tasuki.worker.oncall;

import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.systems.pager.PagerDutySchedules;
import dev.tasuki.configuration.LiveSettings;
import dev.tasuki.configuration.policy.OnCallSchedule.InPagerDuty;
import dev.tasuki.runs.oncall.OnCallBoard;
import dev.tasuki.runs.oncall.PagerShifts;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.workflows.oncall.OnCallFollower;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the schedules in PagerDuty every minute and after each reload, and puts what has changed on
 * the board. So no page waits for PagerDuty, and starters need no key of it.
 */
final class PagerDutyPolling implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PagerDutyPolling.class);
  private static final Duration BETWEEN_READS = Duration.ofMinutes(1);

  private final ScheduledExecutorService rounds =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("tasuki-pagerduty").daemon().factory());
  private final LiveSettings live;
  private final PagerDutySchedules pagerDuty;
  private final OnCallFollower follower;
  private final InstantSource clock;
  private String file = "";
  private Instant due = Instant.MIN;
  private boolean failing;

  PagerDutyPolling(
      LiveSettings live,
      PagerDutySchedules pagerDuty,
      OnCallFollower follower,
      InstantSource clock) {
    this.live = live;
    this.pagerDuty = pagerDuty;
    this.follower = follower;
    this.clock = clock;
  }

  void begin() {
    var _ = rounds.scheduleWithFixedDelay(this::round, 0, 2, TimeUnit.SECONDS);
  }

  private void round() {
    try {
      readIfDue();
      failing = false;
    } catch (RuntimeException e) {
      if (!failing) {
        LOG.warn("shifts from PagerDuty cannot be shared now: {}", e.toString());
      }
      failing = true;
    }
  }

  private void readIfDue() {
    String inForce = live.state().inForce();
    List<InPagerDuty> wanted =
        live.people().duty().values().stream()
            .flatMap(one -> one.pagerDuty().stream())
            .distinct()
            .toList();
    Instant now = clock.instant();
    if (wanted.isEmpty() || (inForce.equals(file) && now.isBefore(due))) {
      return;
    }
    OnCallBoard board = follower.refresh();
    file = inForce;
    due = now.plus(BETWEEN_READS);
    List<PagerShifts> read = wanted.stream().map(one -> read(one, board, now)).toList();
    if (!read.equals(board.pagers())) {
      follower.publish(read);
    }
  }

  /**
   * Reads the schedule. On failure, keeps the previous shifts and the reason for the first failure.
   */
  private PagerShifts read(InPagerDuty schedule, OnCallBoard board, Instant now) {
    try {
      return pagerDuty.read(schedule, now);
    } catch (SystemFailure | RunbookException e) {
      Text why = CauseText.message(e);
      LOG.warn("the schedule {} cannot be read in PagerDuty: {}", schedule.id(), why);
      Optional<PagerShifts> before = board.pager(schedule.id());
      return new PagerShifts(
          schedule.id(),
          before.map(PagerShifts::entries).orElse(List.of()),
          before.flatMap(PagerShifts::failureText).or(() -> Optional.of(why)));
    }
  }

  @Override
  public void close() {
    rounds.shutdownNow();
  }
}
