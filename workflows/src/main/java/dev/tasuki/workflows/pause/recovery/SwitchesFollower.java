package dev.tasuki.workflows.pause.recovery;

import dev.tasuki.protocol.failover.Replication;
import dev.tasuki.runs.pause.Failover;
import dev.tasuki.runs.pause.OrderReplay;
import dev.tasuki.runs.pause.Switchboard;
import dev.tasuki.runs.pause.SwitchboardCopies;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.workflows.pause.SwitchesWorkflow.Restore;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the board for a worker, and keeps a copy of each revision outside Temporal. The first time,
 * and whenever the board has gone back, it sends the workflow the orders that it lacks. So a
 * database that was restored from a backup loses no pause and no freeze. It also reports a failover
 * to the workflow.
 */
public final class SwitchesFollower {
  private static final Logger LOG = LoggerFactory.getLogger(SwitchesFollower.class);

  /** A journal that could not be read is tried again after this. */
  private static final Duration RETRY = Duration.ofMinutes(1);

  /** The workflow may drop a freeze this long before its end by the worker's clock. */
  private static final Duration CLOCKS = Duration.ofMinutes(1);

  /**
   * How long {@code worker.restored-at} counts as recent. The setting may stay in the file for
   * weeks.
   */
  private static final Duration RECENT = Duration.ofDays(1);

  private final SwitchesRecovery recovery;
  private final SwitchesClient temporal;
  private final SwitchboardCopies copies;
  private final RevisionMarks marks;
  private final Optional<Instant> restoredAt;
  private final InstantSource clock;

  private Optional<Switchboard> last = Optional.empty();
  private Optional<Switchboard> copied = Optional.empty();

  /** When the journal is next compared with the board; empty once it has been. */
  private Optional<Instant> compareAt = Optional.of(Instant.MIN);

  /** The failover version that was last found not to concern the board. */
  private long harmlessVersion;

  SwitchesFollower(
      SwitchesRecovery recovery,
      SwitchesClient temporal,
      SwitchboardCopies copies,
      RevisionMarks marks,
      Optional<Instant> restoredAt,
      InstantSource clock) {
    this.recovery = recovery;
    this.temporal = temporal;
    this.copies = copies;
    this.marks = marks;
    this.restoredAt = restoredAt;
    this.clock = clock;
  }

  /** The board as it is now, or a little later. Throws what Temporal's client throws. */
  public synchronized Switchboard read(Replication replication, Failover.Fencing fencing) {
    SwitchesClient.Execution execution = recovery.open();
    Switchboard board = temporal.board(execution);
    Failover failover =
        new Failover(
            replication.version(),
            replication.active(),
            replication.changedAt().orElseGet(clock::instant),
            fencing);
    if (replication.global() && board.isNews(failover) && concerns(board, execution, replication)) {
      if (board.failover().filter(known -> known.version() == failover.version()).isEmpty()) {
        LOG.warn("Temporal has failed over to {}; everything is paused", replication.active());
        compareAt = Optional.of(Instant.MIN);
      }
      temporal.failedOver(failover);
      board = temporal.board();
    }
    if (wentBack(board) || compareAt.filter(clock.instant()::isAfter).isPresent()) {
      board = catchUp();
    }
    // A copy would hide an earlier one that could not be read.
    if (compareAt.isEmpty() && !copied.equals(Optional.of(board))) {
      copies.keep(board);
      copied = Optional.of(board);
    }
    if (!last.equals(Optional.of(board))) {
      mark(board);
      last = Optional.of(board);
    }
    return board;
  }

  /**
   * Whether the namespace's version comes from a failover that may have set this board back.
   * Without a standby, a failover long before an upgrade to this release must not pause anything.
   */
  private boolean concerns(
      Switchboard board, SwitchesClient.Execution execution, Replication replication) {
    if (board.failover().isPresent() || (recovery.hasStandby() && replication.hasFailedOver())) {
      return true;
    }
    if (replication.version() == harmlessVersion) {
      return false;
    }
    boolean old =
        replication.changedAt().filter(at -> at.plus(RECENT).isBefore(clock.instant())).isPresent();
    if ((recovery.hasStandby() || !old)
        && replication.hasFailedOverSince(temporal.startVersion(execution))) {
      return true;
    }
    harmlessVersion = replication.version();
    return false;
  }

  private boolean wentBack(Switchboard board) {
    return last.filter(known -> !known.equals(board))
        .filter(known -> known.revision() > board.revision() || lacksStops(board, known))
        .isPresent();
  }

  private boolean lacksStops(Switchboard board, Switchboard known) {
    return lacking(board, known).stream().anyMatch(OrderReplay::stops)
        || (known.lost() && known.begun().isAfter(board.begun()));
  }

  private List<Signed<?>> lacking(Switchboard board, Switchboard known) {
    return OrderReplay.catchUp(board, known, clock.instant().plus(CLOCKS)).counted();
  }

  private Switchboard catchUp() {
    // Before the board is read, so that what other workers keep meanwhile is not ahead of it.
    KeptBoard kept = KeptBoard.read(copies, marks, last);
    Switchboard found = temporal.board();
    Instant now = clock.instant();
    boolean older =
        kept.revision().map(known -> known > found.revision()).orElseGet(() -> restored(found));
    // Earlier releases journalled only orders, which alone do not show that the running board is
    // missing any.
    if (older || kept.revision().isPresent()) {
      lacking(found, kept.rebuilt(now)).forEach(temporal::resend);
      last.ifPresent(mine -> lacking(temporal.board(), mine).forEach(temporal::resend));
    }
    Switchboard caughtUp = temporal.board();
    // The member who confirms a failover answers for what may be missing.
    boolean unknown =
        caughtUp.unconfirmed().isEmpty()
            && ((older && !kept.complete())
                || Stream.concat(kept.copy().board().stream(), last.stream())
                    .anyMatch(known -> lacksStops(caughtUp, known)));
    if (older || unknown) {
      LOG.warn("the record of pauses and freezes in Temporal was older than what was in force");
      temporal.restored(new Restore(kept.revision().orElse(0), unknown));
    }
    kept.unread().ifPresent(e -> LOG.warn("{}: {}", e.error().id(), e.getMessage()));
    compareAt = kept.unread().map(_ -> now.plus(RETRY));
    copied = kept.copy().board();
    return older || unknown ? temporal.board() : caughtUp;
  }

  /** Where nothing else can tell: the operator says that the database was restored. */
  private boolean restored(Switchboard board) {
    Instant now = clock.instant();
    return restoredAt
        .filter(at -> at.isAfter(board.begun()) && !at.isAfter(now) && at.plus(RECENT).isAfter(now))
        .isPresent();
  }

  private void mark(Switchboard board) {
    try {
      marks.add(board.revision());
    } catch (IOException e) {
      // Health names a payload store that cannot be written; stops must work meanwhile.
      LOG.warn(
          "the payload store did not take the revision of pauses and freezes: {}", e.toString());
    }
  }
}
