package dev.tasuki.starter.run.listing;

import dev.tasuki.problem.RunbookException;
import dev.tasuki.protocol.api.TemporaryMeasure;
import dev.tasuki.runs.view.NowText;
import dev.tasuki.starter.run.TemporalRuns;
import dev.tasuki.values.message.Text;
import jakarta.inject.Singleton;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Gatherers;

/** Lists what is still temporary: the open runs of runbooks that have the key {@code temporary}. */
@Singleton
public final class TemporaryMeasures {
  private static final int LISTED = 100;
  private static final int AT_ONCE = 10;
  private static final int NOW_CHARACTERS = 300;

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
        all.stream()
            .skip(before)
            .limit(LISTED)
            .gather(Gatherers.mapConcurrent(AT_ONCE, this::measure))
            .toList();
    return new Page(measures, (int) Math.max(0, all.size() - before - LISTED));
  }

  private TemporaryMeasure measure(ListedRun run) {
    Text now = now(run).oneLine().cut(NOW_CHARACTERS);
    return new TemporaryMeasure(
        run.temporary().orElseThrow(),
        run.target(),
        run.started(),
        run.owner(),
        run.accountable(),
        run.id(),
        run.run().getWorkflowType(),
        run.state(),
        now.english(),
        now);
  }

  /** A measure is listed also while no worker says what its run waits for. */
  private Text now(ListedRun run) {
    try {
      return NowText.forLists(temporal.view(run.id()));
    } catch (RunbookException e) {
      return Text.join(": ", e.error().id(), e.text());
    }
  }
}
