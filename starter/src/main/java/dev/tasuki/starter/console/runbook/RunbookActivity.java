package dev.tasuki.starter.console.runbook;

import dev.tasuki.protocol.api.DelayedStart;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.starter.console.Reading;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a runbook has done and will do, as far as the reader may view it. */
public record RunbookActivity(
    Reading<Past> past,
    Reading<List<ScheduleSummary>> schedules,
    Reading<List<DelayedStart>> delayed) {
  /**
   * Its runs.
   *
   * @param results of the latest, by id, as far as they were read in time
   * @param counted how many of the newest runs the figures are about
   */
  public record Past(
      List<RunSummary> latest, Map<String, String> results, int counted, List<Figures> figures) {}

  /**
   * The ended runs of one mode; a dry run says little about how long an execution takes.
   *
   * @param states how many have ended in each state, the most frequent first
   */
  public record Figures(
      String mode, List<Map.Entry<String, Long>> states, Duration median, Duration longest) {
    /** Those of each mode that has an ended run, executions first. */
    static List<Figures> of(List<RunSummary> runs) {
      return Stream.of(Mode.EXECUTE, Mode.DIAGNOSE, Mode.DRY_RUN)
          .map(mode ->
              runs.stream()
                  .filter(run -> run.mode().equals(mode.word()) && run.ended().isPresent())
                  .toList())
          .filter(ended -> !ended.isEmpty())
          .map(Figures::ofOneMode)
          .toList();
    }

    private static Figures ofOneMode(List<RunSummary> ended) {
      List<Duration> times =
          ended.stream()
              .map(run -> Duration.between(run.started(), run.ended().orElseThrow()))
              .sorted()
              .toList();
      Map<String, Long> states =
          ended.stream()
              .collect(
                  Collectors.groupingBy(
                      RunSummary::shownState, TreeMap::new, Collectors.counting()));
      return new Figures(
          ended.getFirst().mode(),
          states.entrySet().stream()
              .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
              .toList(),
          times.get((times.size() - 1) / 2).plus(times.get(times.size() / 2)).dividedBy(2),
          times.getLast());
    }
  }
}
