package dev.tasuki.starter.pause;

import dev.tasuki.problem.RunbookError;
import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.LostSwitches;
import dev.tasuki.protocol.notice.Notice;
import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.starter.run.Memories;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.starter.run.listing.RunQuery;
import dev.tasuki.starter.run.listing.SearchableNamespace;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import io.micronaut.context.annotation.Context;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notifies users and runs when the record of pauses and freezes has been lost. */
@Context
public final class SwitchesWatch {
  private static final Logger LOG = LoggerFactory.getLogger(SwitchesWatch.class);
  private static final Duration OFTEN = Duration.ofSeconds(10);

  private final TemporalSwitches switches;
  private final TemporalRuns temporal;
  private final SearchableNamespace namespace;
  private final Memories memories;
  private final ScheduledExecutorService looking =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("tasuki-switches").daemon().factory());
  private volatile boolean lost;
  private Optional<Instant> woken = Optional.empty();
  private boolean failing;

  SwitchesWatch(
      TemporalSwitches switches,
      TemporalRuns temporal,
      SearchableNamespace namespace,
      Memories memories) {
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

  /** For health: present while everything is paused after a loss. */
  public Optional<Diagnosis> warning() {
    return lost ? Optional.of(LostSwitches.WARNING) : Optional.empty();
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
    Switchboard board = switches.board();
    lost = board.lost();
    if (lost) {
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

  /**
   * Wakes runs that are older than the switches workflow, since they may be waiting for a signal
   * from a lost one. They retry their step, and ask the new workflow if they are still stopped.
   */
  private void wake(RunState state, Instant before) {
    List<String> runs =
        namespace.ask(
            found ->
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
