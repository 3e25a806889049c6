package dev.tasuki.activities.dispatch;

import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.protocol.activity.NextAnswer;
import dev.tasuki.protocol.activity.NextRead;
import dev.tasuki.values.json.Json;
import io.temporal.failure.ApplicationFailure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/**
 * Runs follow-up reads in order, for as long as they are quick and succeed. The run schedules any
 * read that gets no result here separately, with its own timeout and retries.
 */
final class NextReads {

  /** No further read starts once the results exceed this many characters. */
  private static final int ENOUGH = 32_000;

  private final Function<NextRead, Optional<ActionAnswer>> read;
  private final List<NextAnswer> results = new CopyOnWriteArrayList<>();
  private volatile boolean over;

  private NextReads(Function<NextRead, Optional<ActionAnswer>> read) {
    this.read = read;
  }

  /** The time for all reads, usually 2 seconds. It limits how long the first result is delayed. */
  static Duration window(Duration attempt) {
    return attempt.dividedBy(10);
  }

  /**
   * Returns the results of the reads that finish in time.
   *
   * @param read runs one read and fails as an activity does; empty if it cannot run here
   */
  static List<NextAnswer> after(
      ActionAnswer first,
      List<NextRead> reads,
      Duration time,
      Function<NextRead, Optional<ActionAnswer>> read) {
    if (!time.isPositive()) {
      return List.of();
    }
    NextReads next = new NextReads(read);
    try {
      // A slow read ends at its own request timeout, and its result is discarded.
      Thread.ofVirtual().name("next reads").start(() -> next.readOn(first, reads)).join(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    next.over = true;
    return List.copyOf(next.results);
  }

  private void readOn(ActionAnswer first, List<NextRead> reads) {
    ActionAnswer last = first;
    int characters = 0;
    for (NextRead one : reads) {
      characters += Json.write(last).length();
      if (over || last.flawText().isPresent() || characters > ENOUGH) {
        return;
      }
      Optional<NextAnswer> result = result(one);
      result.ifPresent(results::add);
      Optional<ActionAnswer> answer = result.flatMap(NextAnswer::answer);
      if (answer.isEmpty()) {
        return;
      }
      last = answer.get();
    }
  }

  private Optional<NextAnswer> result(NextRead one) {
    try {
      return read.apply(one).map(answer -> NextAnswer.of(one.step(), answer));
    } catch (ApplicationFailure failure) {
      return failure.isNonRetryable()
          ? Optional.of(
              NextAnswer.failed(one.step(), failure.getDetails().get(0, FailureDetails.class)))
          : Optional.empty();
    }
  }
}
