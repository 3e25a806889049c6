package dev.tasuki.worker.pause;

import dev.tasuki.activities.dispatch.Switches;
import dev.tasuki.activities.handler.SwitchedOff;
import dev.tasuki.catalogue.kubernetes.diagnosis.Change;
import dev.tasuki.configuration.policy.Freeze;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.doctor.LostSwitches;
import dev.tasuki.protocol.failover.Replication;
import dev.tasuki.protocol.pause.Frozen;
import dev.tasuki.protocol.pause.SwitchWait;
import dev.tasuki.protocol.pause.SwitchWaits;
import dev.tasuki.runs.pause.Failover;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.signed.SwitchScope;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.failover.SideWatch;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The worker's cache of pauses and freezes, refreshed every 2 s, or every 10 s while the worker is
 * idle. A handler's check refreshes it first if it is older than 5 s, or if it would block the
 * handler.
 */
public final class SwitchWatch implements Switches, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SwitchWatch.class);
  private static final Duration EVERY = Duration.ofSeconds(2);
  private static final long WHILE_IDLE_NANOS = Duration.ofSeconds(10).toNanos();
  private static final long OLDEST_NANOS = Duration.ofSeconds(5).toNanos();

  private final SwitchboardSource source;
  private final SideWatch side;
  private final PauseMemory memory;
  private final FreezeCalendar freezes;
  private final Function<String, Optional<Target>> places;
  private final LongSupplier nanos;
  private final ScheduledExecutorService clock =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("tasuki-switches").daemon().factory());
  private volatile Optional<Seen> seen = Optional.empty();
  private volatile boolean failing;

  /**
   * @param from when it was asked for
   * @param version the namespace's failover version before that
   */
  private record Seen(Believed board, long from, long version) {}

  private record Believed(
      int revision, boolean lost, List<Pause> paused, List<Freeze> freezes, boolean fencing) {}

  /**
   * A watch that does not look by itself yet.
   *
   * @param places the worker's own: the configured cluster or account of a name
   */
  public SwitchWatch(
      SwitchboardSource source,
      SideWatch side,
      PauseMemory memory,
      FreezeCalendar freezes,
      Function<String, Optional<Target>> places,
      LongSupplier nanos) {
    this.source = source;
    this.side = side;
    this.memory = memory;
    this.freezes = freezes;
    this.places = places;
    this.nanos = nanos;
  }

  /**
   * Looks from now on. The worker that takes an order is busy, and so copies the new board soon.
   */
  public void begin(BooleanSupplier busy) {
    var _ =
        clock.scheduleWithFixedDelay(
            () -> lookQuietly(busy.getAsBoolean()), 0, EVERY.toMillis(), TimeUnit.MILLISECONDS);
  }

  @Override
  public void close() {
    clock.shutdownNow();
  }

  private void lookQuietly(boolean busy) {
    if (side.standingBy().isPresent()) {
      return;
    }
    boolean urgent =
        busy
            || failing
            || seen.filter(it -> it.board().fencing() || isOutdated(it, side.lastReplication()))
                .isPresent();
    try {
      var _ = look(nanos.getAsLong() - (urgent ? 0 : WHILE_IDLE_NANOS));
      failing = false;
    } catch (RuntimeException e) {
      // Told once; handlers look themselves, and refuse with the reason.
      if (!failing) {
        LOG.warn(
            "{}: what is paused cannot be read, so nothing is changed: {}",
            RunbookError.SWITCHES_UNKNOWN.id(),
            e.getMessage());
      }
      failing = true;
    }
  }

  /** Returns the cached board if it was read since the given time; otherwise reads it now. */
  private synchronized Believed look(long since) {
    Optional<Seen> known = seen.filter(s -> s.from() - since >= 0);
    if (known.isPresent()) {
      return known.get().board();
    }
    long from = nanos.getAsLong();
    Replication replication = side.replication();
    Switchboard read = source.read(replication, side.fencing(replication.version()));
    read.failover().ifPresent(side::tookOver);
    boolean fencing =
        read.failover().filter(it -> it.fencing() == Failover.Fencing.WAITING).isPresent();
    Believed board =
        new Believed(
            read.revision(), read.lost(), memory.believe(read), freezes.all(read), fencing);
    seen = Optional.of(new Seen(board, from, replication.version()));
    return board;
  }

  private static boolean isOutdated(Seen known, Replication now) {
    return known.version() != now.version();
  }

  /** For health: present while everything is paused after a loss or a failover. */
  public Optional<Diagnosis> warning() {
    return seen.filter(_ -> side.standingBy().isEmpty())
        .flatMap(known -> LostSwitches.warning(known.board().lost(), known.board().paused()));
  }

  /** All freezes, with those that are declared at this moment. */
  public List<Freeze> freezes() {
    return lookNow(nanos.getAsLong()).freezes();
  }

  /** The answer to a run that has just subscribed. */
  public SwitchWaits confirm(SwitchWait wait) {
    String run = wait.run().workflowId();
    boolean resumed =
        wait.equals(SwitchWait.ofPausedChild(wait.run()))
            && lookNow(nanos.getAsLong()).paused().stream()
                .noneMatch(it -> it.scope() == SwitchScope.RUN && coversRun(it, run));
    return new SwitchWaits(run, resumed);
  }

  private static boolean coversRun(Pause pause, String run) {
    return run.equals(pause.name()) || run.startsWith(pause.name() + ":");
  }

  @Override
  public void check(Change change) {
    Replication replication = side.replication();
    long now = nanos.getAsLong();
    Optional<Believed> fresh =
        seen.filter(s -> now - s.from() <= OLDEST_NANOS && !isOutdated(s, replication))
            .map(Seen::board);
    if (fresh.filter(board -> refusal(board, change).isEmpty()).isEmpty()) {
      refusal(lookNow(now), change)
          .ifPresent(off -> {
            throw off;
          });
    }
    // Last, because reading the board may have taken longer than the lease.
    side.renewLease();
  }

  @Override
  public void checkActive() {
    side.renewLease();
  }

  @Override
  public Replication replication() {
    return side.replication();
  }

  private Optional<SwitchedOff> refusal(Believed board, Change change) {
    ActionCall call = change.call();
    int revision = board.revision();
    Optional<SwitchedOff> pause =
        stopping(board, call).map(p -> SwitchedOff.paused(revision, p.withWayOn()));
    if (pause.isEmpty() && board.fencing()) {
      return Optional.of(
          SwitchedOff.paused(revision, Text.of("failover.fencing", SideWatch.FENCING.toSeconds())));
    }
    if (pause.isPresent() || !change.freezes()) {
      return pause;
    }
    Target place = places.apply(call.target().name()).orElse(call.target());
    return freezes
        .stopping(change, place, board.freezes())
        .map(on -> frozen(on.freeze(), on.until(), revision));
  }

  private static SwitchedOff frozen(Freeze freeze, Instant until, int revision) {
    boolean lifted = until.equals(Instant.MAX);
    Frozen frozen =
        new Frozen(freeze.name(), Optional.of(until).filter(_ -> !lifted), freeze.approvers());
    String why = freeze.reason().isBlank() ? "" : " (" + freeze.reason() + ")";
    return SwitchedOff.frozen(
        revision,
        frozen,
        Text.of(
            "freeze.holds-until",
            freeze.name() + why,
            lifted ? Text.of("freeze.until-lifted") : until,
            freeze.approvers().isEmpty()
                ? Text.of("freeze.nobody-passes")
                : Text.of("freeze.who-passes", String.join(", ", freeze.approvers()))));
  }

  private Believed lookNow(long now) {
    try {
      return look(now);
    } catch (RunbookException e) {
      throw e.error() == RunbookError.SWITCHES_UNKNOWN
          ? e
          : new RunbookException(
              RunbookError.SWITCHES_UNKNOWN, Text.of("pauses.unknown", e.text()), e);
    }
  }

  private Optional<Pause> stopping(Believed board, ActionCall call) {
    return board.paused().stream().filter(pause -> covers(pause, call)).findFirst();
  }

  private boolean covers(Pause pause, ActionCall call) {
    return switch (pause.scope()) {
      case EVERYTHING -> true;
      case RUN -> coversRun(pause, call.run().workflowId());
      case TARGET -> {
        String target = call.target().name();
        // The target's account comes from this worker's configuration, not from the call.
        yield target.equals(pause.name())
            || places
                .apply(target)
                .filter(place -> place.account().equals(pause.name()))
                .isPresent();
      }
    };
  }
}
