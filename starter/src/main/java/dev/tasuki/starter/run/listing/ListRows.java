package dev.tasuki.starter.run.listing;

import dev.tasuki.runs.view.NowText;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.run.memo.RunLine;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Gatherers;

/**
 * Fills the rows of a page. A short page asks workers, whose answers are exact. A long one takes
 * what it can from memos, which may be a moment behind, and asks workers only for the other rows.
 */
public final class ListRows {
  private static final int AT_ONCE = 10;

  private ListRows() {}

  /**
   * One row for each item, in their order.
   *
   * @param fromMemos gives the rows that need no worker
   */
  public static <T, R> List<R> of(
      List<T> items, Function<List<T>, Map<T, R>> fromMemos, Function<T, R> fromWorker) {
    Map<T, R> known = items.size() > AT_ONCE ? fromMemos.apply(items) : Map.of();
    var asked =
        items.stream()
            .filter(item -> !known.containsKey(item))
            .gather(Gatherers.mapConcurrent(AT_ONCE, fromWorker))
            .toList()
            .iterator();
    return items.stream()
        .<R>map(item -> known.containsKey(item) ? known.get(item) : asked.next())
        .toList();
  }

  /** What a run does now, or else why no worker says it. */
  public static Text askNow(TemporalRuns temporal, String run) {
    try {
      return RunLine.shortened(NowText.forLists(temporal.folded(run)));
    } catch (RunbookException e) {
      return RunLine.shortened(Text.join(": ", e.error().id(), e.text()));
    }
  }
}
