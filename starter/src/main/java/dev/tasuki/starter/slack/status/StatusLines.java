package dev.tasuki.starter.slack.status;

import dev.tasuki.protocol.api.AlertEntry;
import dev.tasuki.protocol.api.FreezeView;
import dev.tasuki.protocol.api.ReadinessReport;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.api.SwitchesAnswer;
import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.runs.start.Target;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.starter.console.alert.AlertsPage;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lists of the console's status and alerts pages, in the same words, with one line a row. */
public final class StatusLines {
  private static final int NAME = 200;
  private static final int SENTENCE = 300;

  private final Locale language;

  public StatusLines(Locale language) {
    this.language = language;
  }

  public List<String> switches(SwitchesAnswer switches) {
    List<String> lines = new ArrayList<>();
    if (switches.lost()) {
      lines.add(Text.of("web.status.lost").in(language));
    }
    switches.paused().forEach(pause -> lines.add(said(pause.inWords().in(language))));
    lines.addAll(rows(switches.freezes(), this::freeze, "web.status.freezes.none"));
    return lines;
  }

  public List<String> breakers(List<Breaker> breakers) {
    return rows(breakers, this::breaker, "web.status.breakers.none");
  }

  public List<String> schedules(List<ScheduleSummary> schedules) {
    return rows(schedules, this::schedule, "web.status.schedules.none");
  }

  public List<String> alerts(List<AlertEntry> alerts) {
    return rows(alerts, this::alert, "web.alerts.none");
  }

  public List<String> readiness(Optional<ReadinessReport> night) {
    if (night.isEmpty()) {
      return List.of(Text.of("web.status.readiness.none").in(language));
    }
    ReadinessReport report = night.get();
    List<String> lines = new ArrayList<>();
    lines.add(
        Text.of(
                "web.status.readiness.summary",
                SlackText.date(report.night()),
                report.checked(),
                report.planned(),
                report.tried(),
                report.failing())
            .in(language));
    report
        .findings()
        .forEach(found ->
            lines.add(row(found.runbook(), said(Target.shown(found.target())), said(found.why()))));
    return List.copyOf(lines);
  }

  private String freeze(FreezeView freeze) {
    return row(
        freeze.name(),
        Text.of(freeze.on() ? "web.status.freeze.on" : "web.status.freeze.off").in(language),
        freeze.places().isEmpty()
            ? Text.of("web.status.everywhere").in(language)
            : said(String.join(", ", freeze.places())),
        freeze.until().map(this::until).orElseGet(() -> said(freeze.when())),
        said(freeze.by().orElse("tasuki.yml")),
        said(freeze.reason()));
  }

  private String breaker(Breaker breaker) {
    return row(
        breaker.runbook(),
        said(Target.shown(breaker.target())),
        breaker.until().map(this::until).orElse(""),
        Text.of("web.status.breaker." + breaker.cause(), breaker.count()).in(language));
  }

  private String schedule(ScheduleSummary schedule) {
    return row(
        schedule.id(),
        Text.of("web.status.schedule." + schedule.state().name().toLowerCase(Locale.ROOT))
            .in(language),
        SlackText.code(schedule.cron(), NAME) + " " + said(schedule.zone()),
        schedule
            .next()
            .map(at -> Text.of("web.status.schedule.next", said(schedule.time(at))).in(language))
            .orElse(""),
        sentence(schedule.noteText()),
        sentence(schedule.problemInWords()),
        sentence(schedule.failuresInWords()),
        sentence(schedule.resultsInWords()),
        SlackText.said(schedule.outlookInWords().in(language), 3 * SENTENCE));
  }

  private String alert(AlertEntry entry) {
    AlertEntry.Case what = entry.what();
    return row(
        what.alert().isEmpty() ? what.integration() : what.alert(),
        Text.of(AlertsPage.outcomeKey(entry)).in(language),
        said(what.runbook()),
        said(Target.shown(what.target())),
        SlackText.date(entry.last()),
        entry.count() > 1 ? Text.of("web.alerts.times", entry.count()).in(language) : "",
        what.outcome().equals("unmatched")
            ? Text.of("web.alerts.unmatched.about").in(language)
            : "",
        sentence(entry.messageText()));
  }

  private String until(Instant end) {
    return Text.of("web.until", SlackText.date(end)).in(language);
  }

  /** Renders a sentence from the starter's services in the reader's language. */
  private String sentence(Text text) {
    return said(text.in(language));
  }

  private <T> List<String> rows(List<T> all, Function<T, String> row, String none) {
    return all.isEmpty() ? List.of(Text.of(none).in(language)) : all.stream().map(row).toList();
  }

  private static String row(String name, String... facts) {
    return Stream.concat(Stream.of(SlackText.code(name, NAME)), Stream.of(facts))
        .filter(fact -> !fact.isEmpty())
        .collect(Collectors.joining(" · "));
  }

  private static String said(String data) {
    return SlackText.said(data, SENTENCE);
  }
}
