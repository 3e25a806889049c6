package dev.tasuki.workflows.pause.recovery;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.runs.pause.OrderReplay;
import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.pause.SwitchboardCopies;
import dev.tasuki.runs.payload.SharedStore;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.workflows.pause.SwitchesState;
import dev.tasuki.workflows.pause.recovery.SwitchesClient.Execution;
import io.temporal.client.WorkflowClient;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sees that the workflow of pauses and freezes runs. In a new installation it begins empty. In the
 * place of one that was lost it begins as the journal has it; if the journal cannot say, it begins
 * with everything paused. Thread-safe; throws what Temporal's client throws.
 */
public final class SwitchesRecovery {
  private static final Logger LOG = LoggerFactory.getLogger(SwitchesRecovery.class);

  private final SwitchesClient temporal;
  private final SwitchboardCopies copies;
  private final RevisionMarks marks;
  private final Optional<Instant> restoredAt;
  private final boolean hasStandby;
  private final InstantSource clock;

  public SwitchesRecovery(
      WorkflowClient client,
      TasukiConfiguration configuration,
      SwitchboardCopies copies,
      Optional<SharedStore> store,
      InstantSource clock) {
    this.temporal = new SwitchesClient(client);
    this.copies = copies;
    this.marks = new RevisionMarks(store, configuration.temporal().namespace());
    this.restoredAt = configuration.worker().restoredAt();
    this.hasStandby = configuration.failover().isPresent();
    this.clock = clock;
  }

  /** For a worker, which also keeps the copies and notices a restored database. */
  public SwitchesFollower follower() {
    return new SwitchesFollower(this, temporal, copies, marks, restoredAt, clock);
  }

  /**
   * The board. It starts nothing in a new installation, and needs no worker there.
   *
   * @throws RunbookException {@code SWITCHES_UNKNOWN}
   */
  public Switchboard board() {
    Optional<Execution> found = temporal.find();
    if (found.filter(Execution::open).isPresent()) {
      return temporal.board(found.get());
    }
    Optional<Switchboard> replacement = replacement(found.isPresent());
    if (replacement.isEmpty()) {
      return Switchboard.empty(clock.instant());
    }
    return begin(replacement.get()) ? replacement.get() : temporal.board(open());
  }

  /**
   * Starts the workflow unless it runs.
   *
   * @throws RunbookException {@code SWITCHES_UNKNOWN}
   */
  public void ensureOpen() {
    var _ = open();
  }

  /** When the execution that runs now began; empty if none runs. */
  public Optional<Instant> started() {
    return temporal.find().filter(Execution::open).map(Execution::started);
  }

  /** Sends the workflow the pauses and freezes that the other side's journal has and it lacks. */
  public void adopt(SwitchboardCopies other) {
    Instant now = clock.instant();
    Switchboard theirs =
        new KeptBoard(other.read(), Optional.empty(), Optional.empty(), Optional.empty())
            .rebuilt(now);
    OrderReplay.catchUp(temporal.board(), theirs, now).counted().stream()
        .filter(OrderReplay::stops)
        .forEach(temporal::resend);
  }

  boolean hasStandby() {
    return hasStandby;
  }

  Execution open() {
    Optional<Execution> found = temporal.find();
    if (found.filter(Execution::open).isEmpty()) {
      replacement(found.isPresent())
          .ifPresentOrElse(this::begin, () -> temporal.start(SwitchesState.first()));
      found = temporal.find();
    }
    return found
        .filter(Execution::open)
        .orElseThrow(() -> new RunbookException(RunbookError.SWITCHES_UNKNOWN, SwitchesState.AWAY));
  }

  /** Empty for a new installation. */
  private Optional<Switchboard> replacement(boolean ended) {
    KeptBoard kept = KeptBoard.read(copies, marks, temporal.seen());
    boolean existed =
        ended
            || restoredAt.isPresent()
            || kept.revision().isPresent()
            || !kept.copy().orders().isEmpty();
    if (!existed && !marks.kept() && kept.unread().isPresent()) {
      throw new RunbookException(
          RunbookError.SWITCHES_UNKNOWN,
          Text.of("pause.unreadable", CauseText.message(kept.unread().get())),
          kept.unread().get());
    }
    if (!existed) {
      return Optional.empty();
    }
    kept.unread().ifPresent(e -> LOG.warn("{}: {}", e.error().id(), e.getMessage()));
    Instant now = clock.instant();
    return Optional.of(
        kept.rebuilt(now).recovered(kept.revision().orElse(0), !kept.complete(), now));
  }

  /** False if another process was first. */
  private boolean begin(Switchboard board) {
    boolean begun = temporal.start(SwitchesState.rebuilt(board));
    if (begun) {
      LOG.warn(
          "the workflow tasuki-switches was lost; it begins again with {} pauses and {} freezes",
          board.paused().size(),
          board.freezes().size());
    }
    return begun;
  }
}
