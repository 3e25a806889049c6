package dev.tasuki.starter.slack.status;

import dev.tasuki.protocol.api.AlertEntry;
import dev.tasuki.protocol.api.FreezeView;
import dev.tasuki.protocol.api.ReadinessReport;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.api.SwitchesAnswer;
import dev.tasuki.runs.breaker.Breaker;
import dev.tasuki.slack.blockkit.SlackText;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.console.alert.AlertsPage;
import dev.tasuki.values.message.Messages;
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

  private final Messages words;

  public StatusLines(Locale language) {
    this.words = Messages.of(PageWords.class, language);
  }

  public List<String> switches(SwitchesAnswer switches) {
    List<String> lines = new ArrayList<>();
    if (switches.lost()) {
      lines.add(words.text("status.lost"));
    }
    switches.paused().forEach(pause -> lines.add(said(pause.inWords().in(words.language()))));
    lines.addAll(rows(switches.freezes(), this::freeze, "status.freezes.none"));
    return lines;
  }

  public List<String> breakers(List<Breaker> breakers) {
    return rows(breakers, this::breaker, "status.breakers.none");
  }

  public List<String> schedules(List<ScheduleSummary> schedules) {
    return rows(schedules, this::schedule, "status.schedules.none");
  }

  public List<String> alerts(List<AlertEntry> alerts) {
    return rows(alerts, this::alert, "alerts.none");
  }

  public List<String> readiness(Optional<ReadinessReport> night) {
    if (night.isEmpty()) {
      return List.of(words.text("status.readiness.none"));
    }
    ReadinessReport report = night.get();
    List<String> lines = new ArrayList<>();
    lines.add(
        words.text(
            "status.readiness.summary",
            SlackText.date(report.night()),
            report.checked(),
            report.planned(),
            report.tried(),
            report.failing()));
    report
        .findings()
        .forEach(found -> lines.add(row(found.runbook(), said(found.target()), said(found.why()))));
    return lines;
  }

  private String freeze(FreezeView freeze) {
    return row(
        freeze.name(),
        words.text(freeze.on() ? "status.freeze.on" : "status.freeze.off"),
        freeze.places().isEmpty()
            ? words.text("status.everywhere")
            : said(String.join(", ", freeze.places())),
        freeze.until().map(this::until).orElseGet(() -> said(freeze.when())),
        said(freeze.by().orElse("tasuki.yml")),
        said(freeze.reason()));
  }

  private String breaker(Breaker breaker) {
    return row(
        breaker.runbook(),
        said(breaker.target()),
        breaker.until().map(this::until).orElse(""),
        words.text("status.breaker." + breaker.cause(), breaker.count()));
  }

  private String schedule(ScheduleSummary schedule) {
    return row(
        schedule.id(),
        words.text("status.schedule." + schedule.state().name().toLowerCase(Locale.ROOT)),
        SlackText.code(schedule.cron(), NAME) + " " + said(schedule.zone()),
        schedule
            .next()
            .map(at -> words.text("status.schedule.next", SlackText.date(at)))
            .orElse(""),
        sentence(schedule.noteText()));
  }

  private String alert(AlertEntry entry) {
    AlertEntry.Case what = entry.what();
    return row(
        what.alert().isEmpty() ? what.integration() : what.alert(),
        words.text(AlertsPage.outcomeKey(entry)),
        said(what.runbook()),
        said(what.target()),
        SlackText.date(entry.last()),
        entry.count() > 1 ? words.text("alerts.times", entry.count()) : "",
        what.outcome().equals("unmatched") ? words.text("alerts.unmatched.about") : "",
        sentence(entry.messageText()));
  }

  private String until(Instant end) {
    return words.text("until", SlackText.date(end));
  }

  /** Renders a sentence from the starter's services in the reader's language. */
  private String sentence(Text text) {
    return said(text.in(words.language()));
  }

  private <T> List<String> rows(List<T> all, Function<T, String> row, String none) {
    return all.isEmpty() ? List.of(words.text(none)) : all.stream().map(row).toList();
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
