package dev.tasuki.starter.console.history;

import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.report.IncidentMetrics;
import dev.tasuki.incidents.report.ResponseTimes;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.console.Tone;
import dev.tasuki.starter.console.history.HistoryPage.Bar;
import dev.tasuki.starter.console.history.HistoryPage.Outcomes;
import dev.tasuki.starter.console.history.HistoryPage.Share;
import dev.tasuki.starter.console.history.HistoryPage.TimeChart;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Computes the data for the history page's charts. */
final class Charts {
  private static final int BARS = 24;
  private static final int RUNBOOKS = 8;
  private static final int WHOLE = 1_000;
  private static final List<Tone> ENDS =
      List.of(Tone.GOOD, Tone.UNVERIFIED, Tone.LOOKED, Tone.SKIPPED, Tone.BAD);

  private Charts() {}

  /** Of the real incidents that were opened in the period, with the metrics of the API. */
  static List<TimeChart> times(
      List<IncidentView> all, Instant from, Instant until, PageWords words) {
    IncidentMetrics metrics = IncidentMetrics.of(all, from, until, words.now(), words.zone());
    List<IncidentView> real =
        all.stream()
            .filter(it ->
                !it.opening().drill() && !it.opened().isBefore(from) && it.opened().isBefore(until))
            .sorted(Comparator.comparing(IncidentView::opened))
            .toList();
    return List.of(
        chart("answer", ResponseTimes::answer, real, metrics),
        chart("resolve", ResponseTimes::resolve, real, metrics));
  }

  /** Of the runs that have ended; the most used runbooks first. */
  static List<Outcomes> outcomes(List<RunSummary> runs, UnaryOperator<String> titles) {
    List<List<RunSummary>> most =
        runs.stream()
            .filter(run -> run.ended().isPresent())
            .collect(Collectors.groupingBy(RunSummary::runbook, TreeMap::new, Collectors.toList()))
            .values()
            .stream()
            .sorted(Comparator.comparingInt(group -> -group.size()))
            .limit(RUNBOOKS)
            .toList();
    return most.stream()
        .map(group ->
            new Outcomes(
                titles.apply(group.getFirst().runbook()),
                group.size(),
                shares(group, most.getFirst().size())))
        .toList();
  }

  private static List<Share> shares(List<RunSummary> runs, int longest) {
    List<Share> shares = new ArrayList<>();
    int before = 0;
    for (Tone tone : ENDS) {
      int number =
          (int)
              runs.stream().filter(run -> Tone.ofRun(run.shownState(), run.mode()) == tone).count();
      if (number > 0) {
        shares.add(new Share(tone, number, before * WHOLE / longest, number * WHOLE / longest));
      }
      before += number;
    }
    return shares;
  }

  private static TimeChart chart(
      String name,
      Function<ResponseTimes, Optional<Duration>> time,
      List<IncidentView> incidents,
      IncidentMetrics metrics) {
    List<Bar> bars =
        incidents.stream()
            .flatMap(it -> time.apply(ResponseTimes.of(it)).map(span -> new Bar(it, span)).stream())
            .toList();
    return new TimeChart(
        name,
        metrics.times().stream().filter(spread -> spread.name().equals(name)).findFirst(),
        bars.subList(Math.max(0, bars.size() - BARS), bars.size()));
  }
}
