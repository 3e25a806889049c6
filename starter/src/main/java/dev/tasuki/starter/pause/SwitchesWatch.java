package dev.tasuki.starter.pause;

import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.LostSwitches;
import dev.tasuki.protocol.notice.Notice;
import dev.tasuki.runs.pause.Failover;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.starter.run.Memories;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.starter.run.listing.RunQuery;
import dev.tasuki.starter.run.listing.SearchableNamespace;
import dev.tasuki.starter.run.restore.RestoreWatch;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import io.micronaut.context.annotation.Context;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notifies users and runs when the record of pauses and freezes has been lost or has failed over.
 */
@Context
public final class SwitchesWatch {
  private static final Logger LOG = LoggerFactory.getLogger(SwitchesWatch.class);
  private static final Duration OFTEN = Duration.ofSeconds(10);

  private final TemporalSwitches switches;
  private final TemporalRuns temporal;
  private final SearchableNamespace namespace;
  private final Memories memories;
  private final RestoreWatch restores;
  private final StarterSide side;
  private final Clock clock;
  private final ScheduledExecutorService looking =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("tasuki-switches").daemon().factory());
  private volatile Optional<Diagnosis> warning = Optional.empty();
  private long wokenAfter;
  private Optional<Instant> woken = Optional.empty();
  private boolean failing;

  SwitchesWatch(
      TemporalSwitches switches,
      TemporalRuns temporal,
      SearchableNamespace namespace,
      Memories memories,
      RestoreWatch restores,
      StarterSide side,
      Clock clock) {
    this.restores = restores;
    this.side = side;
    this.clock = clock;
    this.switches = switches;
    this.temporal = temporal;
    this.namespace = namespace;
    this.memories = memories;
  }

  @PostConstruct
  void begin() {
    var _ =
        looking.scheduleWithFixedDelay(
            this::lookQuietly, OFTEN.toMillis(), OFTEN.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** For health: present while everything is paused after a loss or a failover. */
  public Optional<Diagnosis> warning() {
    return warning;
  }

  private void lookQuietly() {
    try {
      look();
      failing = false;
    } catch (RuntimeException e) {
      if (!failing) {
        LOG.warn("pauses and freezes cannot be read now: {}", e.getMessage());
      }
      failing = true;
    }
  }

  private void look() {
    if (!side.checkIn()) {
      warning = Optional.empty();
      return;
    }
    Switchboard board = switches.board();
    warning = LostSwitches.warning(board.lost(), board.paused());
    board.failover().ifPresent(failover -> follow(failover, board));
    if (board.lost()) {
      memories.tell(
          new Notice(
              Notice.Kind.SWITCHES,
              "",
              "",
              Optional.of(RunbookError.SWITCHES_UNKNOWN),
              Switchboard.LOST,
              "tasuki resume --all"),
          List.of("switches-lost", board.begun().toString()));
    }
    Optional<Instant> started = switches.started();
    if (started.isPresent() && !started.equals(woken)) {
      wake(RunState.PAUSED, started.get());
      wake(RunState.HELD, started.get());
      woken = started;
    }
  }

  private void follow(Failover failover, Switchboard board) {
    restores.failedOver(failover, switches::adopt);
    Optional<Pause> open = board.unconfirmed();
    if (open.isPresent()) {
      memories.tell(
          new Notice(
              Notice.Kind.SWITCHES,
              "",
              "",
              Optional.of(RunbookError.PAUSED),
              open.get().reasonText(),
              open.get().resume()),
          List.of(failover.name()));
    } else if (failover.version() > wokenAfter
        && failover.fencing() != Failover.Fencing.WAITING
        && failover.isRecent(clock.instant())) {
      // A run may wait for a signal from a workflow that has lost its request.
      for (RunState state : RunState.values()) {
        if (!state.ended()) {
          wake(state, failover.at());
        }
      }
      wokenAfter = failover.version();
    }
  }

  /**
   * Wakes runs that are older than the switches workflow, since they may be waiting for a signal
   * from a lost one. They retry their step, and ask the new workflow if they are still stopped.
   */
  private void wake(RunState state, Instant before) {
    List<String> runs =
        namespace.ask(found ->
            temporal
                .visibility()
                .all(
                    RunQuery.of(found).open().in(state).text(),
                    run ->
                        run.state().equals(state.word())
                            && run.summary().started().isBefore(before),
                    ListedRun::id));
    for (String run : runs) {
      try {
        temporal.signal(run, SwitchesWorkflow.LIFTED);
      } catch (RunbookException e) {
        // A run that has ended meanwhile waits for nothing.
        if (e.error() != RunbookError.RUN_UNKNOWN) {
          throw e;
        }
      }
    }
  }

  @PreDestroy
  void end() {
    looking.shutdownNow();
  }
}
