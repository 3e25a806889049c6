package dev.tasuki.starter.api;

import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.report.IncidentMetrics;
import dev.tasuki.incidents.report.IncidentReport;
import dev.tasuki.incidents.report.MetricsText;
import dev.tasuki.incidents.report.ReportChart;
import dev.tasuki.incidents.report.ReportText;
import dev.tasuki.incidents.text.IncidentSummary;
import dev.tasuki.incidents.text.IncidentText;
import dev.tasuki.incidents.text.Wording;
import dev.tasuki.starter.incident.Incidents;
import dev.tasuki.starter.report.ReportPdf;
import dev.tasuki.starter.report.SummaryWording;
import dev.tasuki.starter.text.Bounded;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Produces;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.IsoFields;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** The report and the summary of an incident, and the metrics of many, over HTTP. */
@Controller("/api/v1")
@ExecuteOn(TaskExecutors.BLOCKING)
final class IncidentReportRoutes {
  private static final String JSON = "json";
  private static final String MARKDOWN = "markdown";
  private static final String PDF = "pdf";
  private static final int QUARTER_MONTHS = 3;

  private final Incidents incidents;
  private final TasukiConfiguration configuration;
  private final SummaryWording wording;
  private final Clock clock;

  IncidentReportRoutes(
      Incidents incidents, TasukiConfiguration configuration, Secrets secrets, Clock clock) {
    this.incidents = incidents;
    this.configuration = configuration;
    this.wording =
        new SummaryWording(
            configuration.incidents().model(),
            secrets::find,
            Outbound.of(configuration.outbound(), secrets));
    this.clock = clock;
  }

  @Get("/incidents/{id}/report")
  @Produces(MediaType.ALL)
  HttpResponse<byte[]> report(HttpRequest<?> request, String id) {
    IncidentReport report = IncidentReport.of(view(request, id));
    return answer(
        request,
        ReportText.withOverview(report, language(request), zone(request)),
        ReportText.of(report, language(request), zone(request)),
        ReportChart.of(report, language(request), zone(request)),
        report.id());
  }

  @Get("/incidents/{id}/summary")
  @Produces(MediaType.ALL)
  HttpResponse<byte[]> summary(HttpRequest<?> request, String id) {
    IncidentView view = view(request, id);
    IncidentText summary =
        IncidentSummary.of(view, clock.instant(), language(request), zone(request));
    if (word(request, "worded", "false", "true").filter("true"::equals).isPresent()) {
      boolean restricted = !view.opening().restrictedTo().isEmpty();
      summary = wording.worded(summary, restricted, new Wording(language(request), zone(request)));
    }
    return answer(request, summary, summary, Optional.empty(), view.id());
  }

  /** Of this quarter, unless the period is given. */
  @Get("/incident-figures")
  @Produces(MediaType.ALL)
  HttpResponse<byte[]> metrics(HttpRequest<?> request) {
    ZoneId zone = zone(request);
    LocalDate quarter =
        LocalDate.ofInstant(clock.instant(), zone).with(IsoFields.DAY_OF_QUARTER, 1);
    LocalDate from =
        parsed(request, "from", IncidentReportRoutes::day, "2026-10-01").orElse(quarter);
    LocalDate until =
        parsed(request, "until", IncidentReportRoutes::day, "2027-01-01")
            .orElse(from.plusMonths(QUARTER_MONTHS));
    if (!until.isAfter(from)) {
      throw wrong("until", until.toString(), from.plusMonths(QUARTER_MONTHS).toString());
    }
    IncidentMetrics metrics =
        IncidentMetrics.of(
            incidents.list(ApiAuthentication.personOf(request), true),
            from.atStartOfDay(zone).toInstant(),
            until.atStartOfDay(zone).toInstant(),
            clock.instant(),
            zone);
    return answer(
        request,
        metrics,
        MetricsText.of(metrics, language(request), zone),
        Optional.empty(),
        from + "/" + until);
  }

  /** Parses a date, and accepts only four-digit years. */
  private static LocalDate day(String text) {
    return LocalDate.parse(text.startsWith("+") || text.startsWith("-") ? "" : text);
  }

  private IncidentView view(HttpRequest<?> request, String id) {
    return incidents.view(ApiAuthentication.personOf(request), id);
  }

  private HttpResponse<byte[]> answer(
      HttpRequest<?> request,
      Record data,
      IncidentText text,
      Optional<ReportChart> chart,
      String name) {
    return switch (word(request, "format", JSON, MARKDOWN, PDF).orElse(JSON)) {
      case MARKDOWN ->
          HttpResponse.ok(text.markdown().getBytes(StandardCharsets.UTF_8))
              .contentType("text/markdown; charset=utf-8");
      case PDF ->
          HttpResponse.ok(ReportPdf.of(text, chart, name, language(request)))
              .contentType(MediaType.APPLICATION_PDF);
      default ->
          HttpResponse.ok(Json.write(data).getBytes(StandardCharsets.UTF_8))
              .contentType(MediaType.APPLICATION_JSON);
    };
  }

  private Locale language(HttpRequest<?> request) {
    return word(request, "language", "en", "ja").map(Locale::of).orElse(configuration.language());
  }

  private ZoneId zone(HttpRequest<?> request) {
    return parsed(request, "zone", ZoneId::of, "Asia/Tokyo").orElse(configuration.zone());
  }

  private static Optional<String> word(HttpRequest<?> request, String name, String... known) {
    Optional<String> word = request.getParameters().getFirst(name);
    if (word.filter(given -> !List.of(known).contains(given)).isPresent()) {
      throw wrong(name, word.orElseThrow(), String.join(", ", known));
    }
    return word;
  }

  private static <T> Optional<T> parsed(
      HttpRequest<?> request, String name, Function<String, T> parser, String example) {
    Optional<String> text = request.getParameters().getFirst(name);
    try {
      return text.map(parser);
    } catch (DateTimeException e) {
      throw wrong(name, text.orElse(""), example);
    }
  }

  private static RunbookException wrong(String name, String value, String example) {
    return new RunbookException(
        RunbookError.USAGE_WRONG,
        Text.of("incident.invalid-query", Bounded.line(value, 60), name, example));
  }
}
