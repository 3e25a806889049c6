package dev.tasuki.workflows.oncall;

import dev.tasuki.configuration.LiveSettings;
import dev.tasuki.runs.oncall.OnCallBoard;
import dev.tasuki.runs.oncall.PagerShifts;
import dev.tasuki.runs.oncall.ShiftRecord;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import io.temporal.client.WorkflowClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the board into the members of one process, so that each {@code @duty:} group follows it.
 * Without an on-call schedule it asks Temporal nothing. Thread-safe.
 */
public final class OnCallFollower implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OnCallFollower.class);
  private static final Duration ROUND = Duration.ofSeconds(2);
  private static final Duration FIRST_READ = Duration.ofSeconds(5);

  /** One thread follows; the other ends the calls that take too long. */
  private final ScheduledExecutorService threads =
      Executors.newScheduledThreadPool(
          2, Thread.ofPlatform().name("tasuki-on-call").daemon().factory());

  private final OnCallClient temporal;
  private final LiveSettings live;
  private final Verifier verifier;
  private final CountDownLatch firstRead = new CountDownLatch(1);
  private Optional<String> revision = Optional.empty();
  private OnCallBoard board = OnCallBoard.EMPTY;
  private boolean failing;

  public OnCallFollower(WorkflowClient client, LiveSettings live, Verifier verifier) {
    this.temporal = new OnCallClient(client, threads);
    this.live = live;
    this.verifier = verifier;
  }

  /** Follows until it is closed. */
  public OnCallFollower begin() {
    var _ = threads.scheduleWithFixedDelay(this::look, 0, ROUND.toMillis(), TimeUnit.MILLISECONDS);
    return this;
  }

  /** As {@link #refresh}; a failure shows among the problems of each schedule. */
  public void look() {
    try {
      if (!live.people().duty().isEmpty()) {
        var _ = refresh();
      }
      firstRead.countDown();
    } catch (RuntimeException e) {
      failed(e);
    }
  }

  private synchronized void failed(RuntimeException failure) {
    if (!failing) {
      LOG.warn("takeovers of on-call shifts cannot be read now: {}", failure.toString());
      live.follow(board, Optional.of(Text.of("on-call.board-unread")));
    }
    failing = true;
  }

  /**
   * The board as it is now, with the orders that a starter has signed. If the workflow was lost, it
   * begins again with what this process has seen. Throws what Temporal's client throws.
   */
  public synchronized OnCallBoard refresh() {
    Optional<String> now = temporal.revision();
    if (now.isEmpty() && !board.equals(OnCallBoard.EMPTY) && temporal.start(board)) {
      LOG.warn("the workflow {} was lost; it begins again as it was last seen", OnCallWorkflow.ID);
    }
    boolean changed = now.isPresent() && !now.equals(revision);
    if (changed) {
      OnCallBoard read = temporal.board();
      board = new OnCallBoard(read.orders().stream().filter(this::signed).toList(), read.pagers());
      revision = now;
    }
    if (changed || failing) {
      live.follow(board, Optional.empty());
    }
    failing = false;
    return board;
  }

  private boolean signed(Signed<ShiftRecord> order) {
    try {
      verifier.verify(order);
      return true;
    } catch (RunbookException e) {
      LOG.error("{}: an order about a shift is ignored: {}", e.error().id(), e.getMessage());
      return false;
    }
  }

  /** Starts the workflow unless it runs. Throws what Temporal's client throws. */
  public synchronized void ensureOpen() {
    if (temporal.revision().isEmpty()) {
      var _ = temporal.start(board);
    }
  }

  /** Tells all processes what a worker has read. Throws what Temporal's client throws. */
  public void publish(List<PagerShifts> pagers) {
    ensureOpen();
    temporal.tell(new OnCallWorkflow.Read(pagers));
  }

  /** Waits a few seconds at most, and only in a process that has just started. */
  public void awaitFirstRead() {
    try {
      if (!firstRead.await(FIRST_READ.toMillis(), TimeUnit.MILLISECONDS)) {
        firstRead.countDown();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
