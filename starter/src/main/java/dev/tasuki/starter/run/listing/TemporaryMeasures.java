package dev.tasuki.starter.run.listing;

import dev.tasuki.protocol.api.TemporaryMeasure;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.run.memo.RunLine;
import jakarta.inject.Singleton;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Lists what is still temporary: the open runs of runbooks that have the key {@code temporary}. */
@Singleton
public final class TemporaryMeasures {
  private static final int LISTED = 100;

  private final TemporalRuns temporal;

  TemporaryMeasures(TemporalRuns temporal) {
    this.temporal = temporal;
  }

  /**
   * Some measures.
   *
   * @param more how many come after them
   */
  public record Page(List<TemporaryMeasure> measures, int more) {
    public Page {
      measures = List.copyOf(measures);
    }
  }

  /**
   * The measures of these runs, the oldest first. Workers are asked only about the runs of the
   * page.
   *
   * @param open runs that each have a temporary measure
   * @param page from 1 on, of {@value #LISTED} measures each
   */
  public Page of(List<ListedRun> open, int page) {
    long before = (RunFilter.page(page) - 1L) * LISTED;
    List<ListedRun> all = open.stream().sorted(Comparator.comparing(ListedRun::started)).toList();
    List<TemporaryMeasure> measures =
        ListRows.of(
            all.stream().skip(before).limit(LISTED).toList(),
            TemporaryMeasures::fromMemos,
            run -> measure(run, ListRows.askNow(temporal, run.id())));
    return new Page(measures, (int) Math.max(0, all.size() - before - LISTED));
  }

  private static Map<ListedRun, TemporaryMeasure> fromMemos(List<ListedRun> runs) {
    Map<ListedRun, TemporaryMeasure> measures = new HashMap<>();
    runs.forEach(run ->
        run.line()
            .ifPresent(line -> measures.put(run, measure(run, RunLine.shortened(line.nowText())))));
    return measures;
  }

  private static TemporaryMeasure measure(ListedRun run, Text now) {
    return new TemporaryMeasure(
        run.temporary().orElseThrow(),
        run.target(),
        run.started(),
        run.owner(),
        run.accountable(),
        run.id(),
        run.run().getWorkflowType(),
        run.state(),
        now);
  }
}
