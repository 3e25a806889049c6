package dev.tasuki.sdk.testing;

import dev.tasuki.sdk.testing.Interruption.Kind;
import java.io.IOException;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lists the interruptions that one call of an action can meet, and causes the planned one. */
final class Interrupter {
  private static final int MAX_POINTS = 10_000;

  /** A request to the target. */
  interface Exchange<T> {
    T send() throws IOException;
  }

  /** This is an error, so that it passes the action's {@code catch (Exception e)}. */
  static final class Killed extends Error {
    private static final long serialVersionUID = 1;

    Killed(String why) {
      super(why);
    }
  }

  private final Optional<Interruption> planned;
  private final Duration requestTimeout;
  private final Runnable onEnd;
  private final AtomicInteger position = new AtomicInteger();
  private final List<Interruption> possible = Collections.synchronizedList(new ArrayList<>());
  private volatile boolean fired;
  private volatile @Nullable String ended;
  private volatile @Nullable Exchange<?> late;
  private Duration lateFor = Duration.ZERO;

  /** {@code onEnd} runs at the moment from which the action must change nothing more. */
  Interrupter(Optional<Interruption> planned, Duration requestTimeout, Runnable onEnd) {
    this.planned = planned;
    this.requestTimeout = requestTimeout;
    this.onEnd = onEnd;
  }

  static Interrupter none() {
    return new Interrupter(Optional.empty(), Duration.ofMinutes(1), () -> {});
  }

  List<Interruption> possible() {
    return List.copyOf(possible);
  }

  boolean fired() {
    return fired;
  }

  Duration requestTimeout() {
    return requestTimeout;
  }

  /** Passes a point at which nothing is sent. */
  synchronized void pass(String point, Kind... kinds) {
    enter(point, List.of(kinds)).ifPresent(this::endAt);
  }

  /**
   * Sends a request of the context's clients. Requests take turns, so that none is in flight when
   * the worker dies.
   *
   * @param gateway makes the response of a failing gateway, if the action can see statuses
   */
  synchronized <T> T request(
      String point, boolean changes, Exchange<T> exchange, Optional<Function<Integer, T>> gateway)
      throws IOException {
    Set<Kind> kinds =
        changes
            ? EnumSet.allOf(Kind.class)
            : EnumSet.of(
                Kind.KILLED_BEFORE, Kind.KILLED_AFTER, Kind.REQUEST_LOST, Kind.ERROR_BEFORE);
    if (gateway.isEmpty()) {
      kinds.removeAll(Set.of(Kind.ERROR_BEFORE, Kind.ERROR_AFTER));
    }
    return send(enter(point, List.copyOf(kinds)), exchange, gateway);
  }

  /** This can run in a fake server's thread, so it takes no lock and throws no error. */
  <T> T ownRequest(String point, Supplier<T> work) throws IOException {
    return send(
        reach(point, List.of(Kind.REQUEST_LOST, Kind.ANSWER_LOST, Kind.LATE)),
        work::get,
        Optional.empty());
  }

  private <T> T send(
      Optional<Kind> due, Exchange<T> exchange, Optional<Function<Integer, T>> gateway)
      throws IOException {
    if (due.isEmpty()) {
      return exchange.send();
    }
    Kind kind = due.get();
    if (Set.of(Kind.KILLED_AFTER, Kind.ANSWER_LOST, Kind.ERROR_AFTER).contains(kind)) {
      exchange.send();
    }
    return switch (kind) {
      case KILLED_BEFORE, KILLED_AFTER -> throw kill("The test kit has killed the worker.");
      case STOPPED -> throw stop();
      case REQUEST_LOST, ANSWER_LOST ->
          throw new IOException("The test kit has cut the connection.");
      case ERROR_BEFORE -> gateway.orElseThrow().apply(503);
      case ERROR_AFTER -> gateway.orElseThrow().apply(504);
      case LATE -> {
        late = exchange;
        throw new HttpTimeoutException("The test kit has delayed the request.");
      }
    };
  }

  /** Lets time pass. A delayed request arrives once the request timeout is over. */
  synchronized void elapse(Duration time) {
    Exchange<?> delayed = late;
    if (delayed == null) {
      return;
    }
    lateFor = lateFor.plus(time);
    if (lateFor.compareTo(requestTimeout) >= 0) {
      late = null;
      try {
        delayed.send();
      } catch (IOException | RuntimeException rejected) {
        // A target may reject a late request, and nobody hears its answer. Only its state counts.
      }
    }
  }

  Killed kill(String why) {
    end(why);
    return new Killed(why);
  }

  private RuntimeException stop() {
    String why = "The test kit has stopped the attempt.";
    end(why);
    return new IllegalStateException(why);
  }

  private void endAt(Kind kind) {
    if (kind == Kind.STOPPED) {
      throw stop();
    }
    throw kill("The test kit has killed the worker.");
  }

  private synchronized void end(String why) {
    if (ended == null) {
      ended = why;
      onEnd.run();
    }
  }

  private Optional<Kind> enter(String point, List<Kind> kinds) {
    String why = ended;
    if (why != null) {
      throw new Killed(why);
    }
    if (position.get() > MAX_POINTS) {
      throw kill("The action has not ended after " + MAX_POINTS + " calls of its context.");
    }
    return reach(point, kinds);
  }

  private Optional<Kind> reach(String point, List<Kind> kinds) {
    int here = position.getAndIncrement();
    kinds.forEach(kind -> possible.add(new Interruption(here, point, kind)));
    Optional<Kind> due =
        planned
            .filter(one -> one.position() == here)
            .map(Interruption::kind)
            .filter(kinds::contains);
    if (due.isPresent()) {
      fired = true;
    }
    return due;
  }
}
