package dev.tasuki.starter.console.incident;

import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.report.IncidentMetrics;
import dev.tasuki.incidents.report.IncidentReport;
import dev.tasuki.incidents.report.MetricsText;
import dev.tasuki.incidents.report.ReportChart;
import dev.tasuki.incidents.report.ReportText;
import dev.tasuki.incidents.text.IncidentText;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.protocol.policy.IncidentRights;
import dev.tasuki.runs.start.Target;
import dev.tasuki.starter.console.ConsoleOn;
import dev.tasuki.starter.console.PagePaths;
import dev.tasuki.starter.console.PageReply;
import dev.tasuki.starter.console.PageWords;
import dev.tasuki.starter.console.Visit;
import dev.tasuki.starter.console.Visits;
import dev.tasuki.starter.console.form.ActionForm;
import dev.tasuki.starter.console.form.Input;
import dev.tasuki.starter.incident.Incidents;
import dev.tasuki.starter.report.ReportPdf;
import dev.tasuki.starter.run.ConfiguredTargets;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Body;
import io.micronaut.http.annotation.Consumes;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.Post;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.temporal.IsoFields;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The pages of incidents. */
@Controller(ConsoleLinks.ROOT + "/incidents")
@ConsoleOn
@ExecuteOn(TaskExecutors.BLOCKING)
final class IncidentPageRoutes {
  private static final Duration LATELY = Duration.ofDays(30);

  private final TasukiConfiguration configuration;
  private final Visits visits;
  private final Incidents incidents;
  private final ConfiguredTargets targets;
  private final IncidentRights rights;

  IncidentPageRoutes(
      TasukiConfiguration configuration,
      Visits visits,
      Incidents incidents,
      ConfiguredTargets targets,
      Allowances allowances) {
    this.configuration = configuration;
    this.visits = visits;
    this.incidents = incidents;
    this.targets = targets;
    this.rights = new IncidentRights(allowances, new TargetLookup(configuration));
  }

  @Get
  HttpResponse<?> list(HttpRequest<?> request) {
    return visits.show(request, this::listing);
  }

  @Post
  @Consumes(MediaType.ALL)
  HttpResponse<?> open(HttpRequest<?> request, @Body byte[] body) {
    return visits.act(
        request,
        body,
        visit -> {
          IncidentView opened =
              incidents.open(
                  visit.person(), FormCommands.opening(visit.form()), visit.form().clickId());
          return new PageReply.Moved(
              PagePaths.incident(opened.id()),
              visit.words().text("web.incident.opened", opened.id()));
        },
        this::listing);
  }

  @Get("/{id}")
  HttpResponse<?> show(HttpRequest<?> request, String id) {
    return visits.show(request, visit -> page(visit, id));
  }

  @Post("/{id}")
  @Consumes(MediaType.ALL)
  HttpResponse<?> act(HttpRequest<?> request, String id, @Body byte[] body) {
    return visits.act(request, body, visit -> order(visit, id), visit -> page(visit, id));
  }

  @Get("/{id}/report")
  HttpResponse<?> showReport(HttpRequest<?> request, String id) {
    return visits.show(request, visit -> report(visit, id));
  }

  @Post("/{id}/report")
  @Consumes(MediaType.ALL)
  HttpResponse<?> actOnReport(HttpRequest<?> request, String id, @Body byte[] body) {
    return visits.act(request, body, visit -> order(visit, id), visit -> report(visit, id));
  }

  @Get("/{id}/report.pdf")
  HttpResponse<?> pdf(HttpRequest<?> request, String id) {
    return visits.show(
        request,
        visit -> {
          IncidentView incident = incidents.view(visit.person(), id);
          return new PageReply.Download(
              incident.id() + ".pdf",
              MediaType.APPLICATION_PDF,
              ReportPdf.of(
                  text(visit, incident),
                  chart(visit, incident),
                  incident.id(),
                  visit.words().language()));
        });
  }

  /** The metrics of the present quarter, in the installation's time zone. */
  @Get("/metrics.pdf")
  HttpResponse<?> metrics(HttpRequest<?> request) {
    return visits.show(request, this::quarter);
  }

  private PageReply quarter(Visit visit) {
    ZoneId zone = configuration.zone();
    Locale language = visit.words().language();
    Instant now = visit.words().now();
    LocalDate first = LocalDate.ofInstant(now, zone).with(IsoFields.DAY_OF_QUARTER, 1);
    IncidentMetrics metrics =
        IncidentMetrics.of(
            incidents.list(visit.person(), true),
            first.atStartOfDay(zone).toInstant(),
            first.plus(1, IsoFields.QUARTER_YEARS).atStartOfDay(zone).toInstant(),
            now,
            zone);
    String name = "metrics-" + first;
    return new PageReply.Download(
        name + ".pdf",
        MediaType.APPLICATION_PDF,
        ReportPdf.of(MetricsText.of(metrics, language, zone), Optional.empty(), name, language));
  }

  private PageReply order(Visit visit, String id) {
    IncidentCommand command = FormCommands.command(visit.form(), visit.words().zone());
    return visit.back(incidents.order(visit.person(), id, command, visit.form().clickId()));
  }

  private PageReply listing(Visit visit) {
    boolean all = visit.query().find("all").isPresent();
    List<IncidentView> found =
        all
            ? incidents.since(visit.person(), visit.words().now().minus(LATELY))
            : incidents.list(visit.person(), false);
    List<ActionForm> forms =
        rights.mayCommand(visit.person(), List.of()) ? List.of(opening(visit)) : List.of();
    return new PageReply.Screen("incidents", new IncidentScreen.Listing(found, all, forms));
  }

  private ActionForm opening(Visit visit) {
    PageWords words = visit.words();
    return ActionForm.of("open", words.text("web.incident.open"))
        .primary()
        .asking(
            Input.line("title", words.text("web.incident.title")),
            Input.radio(
                "severity",
                words.text("web.incident.severity.label"),
                IncidentForms.SEVERITIES,
                word -> word),
            Input.select(
                    "target",
                    words.text("web.target"),
                    targets.all().stream().map(Target::name).toList(),
                    name -> name)
                .optional(),
            Input.line("service", words.text("web.incident.service")).optional(),
            Input.select(
                    "restricted",
                    words.text("web.incident.restricted.label"),
                    visit.person().groups(),
                    name -> name)
                .optional(),
            Input.of("checkbox", "security", words.text("web.incident.security")).optional());
  }

  private PageReply page(Visit visit, String id) {
    IncidentForms forms = forms(visit, id);
    return new PageReply.Screen(
        "incident",
        new IncidentScreen(
            forms.incident(),
            forms.first(),
            forms.more(),
            forms.open(),
            // Of a restricted incident the journal has only digests.
            configuration.journal().isPresent()
                && forms.incident().opening().restrictedTo().isEmpty()));
  }

  private PageReply report(Visit visit, String id) {
    IncidentForms forms = forms(visit, id);
    return new PageReply.Screen(
        "report",
        new IncidentScreen.Report(
            forms.incident(),
            text(visit, forms.incident()),
            chart(visit, forms.incident()),
            new PageWords(visit.words().language(), configuration.zone(), visit.words().now()),
            forms.ofReport()));
  }

  /** A report is sent on, so its times are the installation's and not the reader's. */
  private IncidentText text(Visit visit, IncidentView incident) {
    return ReportText.of(
        IncidentReport.of(incident), visit.words().language(), configuration.zone());
  }

  private Optional<ReportChart> chart(Visit visit, IncidentView incident) {
    return ReportChart.of(
        IncidentReport.of(incident), visit.words().language(), configuration.zone());
  }

  private IncidentForms forms(Visit visit, String id) {
    IncidentView incident = incidents.view(visit.person(), id);
    return new IncidentForms(
        visit,
        incident,
        configuration.people(),
        configuration.incidents().rules().triggers(),
        rights.mayCommand(visit.person(), incident.opening().targets()));
  }
}
