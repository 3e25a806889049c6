package dev.tasuki.activities.handler;

import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.runs.binding.BoundPart;
import java.util.List;
import java.util.function.Supplier;

/**
 * A handler of the repeat class {@code attach}, whose work goes on without a worker. Each method is
 * an activity of its own, and gets the {@link Execution} with its call. The facts of {@link #look}
 * are compared with the approved ones before a reservation, a start and a probe.
 *
 * <p>This interface is internal, and not part of the API of own actions.
 */
public non-sealed interface DetachedHandler<I extends Record, O> extends ActionHandler<I, O> {
  /**
   * The files that the work calls, with their digests. The input is asked for only if it is needed.
   */
  default List<BoundPart> calledFiles(Supplier<I> input, Attempt attempt) {
    return List.of();
  }

  /** Prepares the place, and begins nothing. It can be repeated. */
  Execution.Reserved reserve(I input, Attempt attempt);

  /** Begins the work unless the reservation is used or revoked, and does not wait for its end. */
  void start(I input, Attempt attempt);

  /** Watches the work for a while. It stops it only if the call says so. */
  ExecutionReport follow(I input, Attempt attempt);

  /** Removes what is left at the place. Returns false if the work is still running. */
  boolean release(I input, Attempt attempt);

  @Override
  default Outcome<O> act(I input, Attempt attempt) {
    throw new IllegalStateException(contract().name() + " is reserved, started and followed");
  }
}
