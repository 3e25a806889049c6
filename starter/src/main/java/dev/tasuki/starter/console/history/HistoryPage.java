package dev.tasuki.starter.console.history;

import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.report.IncidentMetrics;
import dev.tasuki.journal.chain.JournalRow;
import dev.tasuki.protocol.api.DelayedStart;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.starter.console.Reading;
import dev.tasuki.starter.console.Tone;
import dev.tasuki.starter.console.form.Input;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The history of a period.
 *
 * @param filters the fields of the search, with what it was
 * @param activity absent without a journal
 */
public record HistoryPage(
    List<Input> filters,
    Reading<List<DelayedStart>> delayed,
    Reading<RunList> runs,
    Reading<List<TimeChart>> times,
    Optional<Reading<List<JournalRow>>> activity) {

  /**
   * One page of the runs that were found.
   *
   * @param cut whether there may be older ones than were read
   * @param unread how many runs were not searched for hosts and objects in time
   * @param results of the runs of the page, by id, as far as they were read in time
   */
  public record RunList(
      List<Listed> page,
      Map<String, String> results,
      int all,
      boolean more,
      boolean cut,
      int unread,
      List<Outcomes> outcomes) {}

  public record Listed(RunSummary run, String title, String subject, Optional<String> incident) {}

  /** How the runs of one runbook ended. */
  public record Outcomes(String title, int runs, List<Share> shares) {}

  /** A part of a bar, in thousandths of the longest bar. */
  public record Share(Tone tone, int runs, int from, int width) {}

  /** One time of the response, for each incident that has it, the oldest first. */
  public record TimeChart(String name, Optional<IncidentMetrics.Spread> spread, List<Bar> bars) {
    public Duration longest() {
      return bars.stream().map(Bar::time).max(Comparator.naturalOrder()).orElse(Duration.ZERO);
    }

    /** In hundredths of the longest bar. */
    public long height(Duration time) {
      return Math.max(2, time.toSeconds() * 100 / Math.max(1, longest().toSeconds()));
    }
  }

  public record Bar(IncidentView incident, Duration time) {}

  /** What the journal says, without the placeholder in the lock of a run that has no target. */
  public static String said(JournalRow row) {
    String take = "locks take ";
    return row.text().startsWith(take)
        ? take + RunLock.shown(row.text().substring(take.length()))
        : row.text();
  }
}
