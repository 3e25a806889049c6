package dev.tasuki.activities.shipped;

import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.systems.http.HttpRequestHandler;
import dev.tasuki.activities.systems.monitoring.AlertStateHandler;
import dev.tasuki.activities.systems.monitoring.ListSilencesHandler;
import dev.tasuki.activities.systems.monitoring.MonitoringApis;
import dev.tasuki.activities.systems.monitoring.QueryAlertsHandler;
import dev.tasuki.activities.systems.monitoring.QueryDatadogHandler;
import dev.tasuki.activities.systems.monitoring.QueryPrometheusHandler;
import dev.tasuki.activities.systems.monitoring.SilenceHandler;
import dev.tasuki.activities.systems.monitoring.UnsilenceHandler;
import dev.tasuki.activities.systems.pager.PagerEventHandler;
import dev.tasuki.activities.systems.pager.PagerIncidentHandler;
import dev.tasuki.activities.systems.pipeline.FailedStepHandler;
import dev.tasuki.activities.systems.pipeline.PipelineHandler;
import dev.tasuki.activities.systems.ticket.CreateTicketHandler;
import dev.tasuki.activities.systems.ticket.FindTicketsHandler;
import dev.tasuki.activities.systems.ticket.GetTicketHandler;
import dev.tasuki.activities.systems.ticket.Trackers;
import dev.tasuki.activities.systems.ticket.UpdateTicketHandler;
import java.util.List;

/** The handlers for alerts, metrics, the pager, tickets, pipelines and a team's own APIs. */
public final class SystemHandlers {
  private SystemHandlers() {}

  public static List<ActionHandler<?, ?>> on(MonitoringApis monitoring, AwsCalls aws) {
    Systems systems = monitoring.systems();
    Trackers trackers = new Trackers(systems);
    return List.of(
        new AlertStateHandler(monitoring),
        new QueryAlertsHandler(monitoring),
        new ListSilencesHandler(monitoring),
        new SilenceHandler(monitoring),
        new UnsilenceHandler(monitoring),
        new QueryPrometheusHandler(monitoring),
        new QueryDatadogHandler(systems),
        new PagerEventHandler(systems),
        new PagerIncidentHandler(systems),
        new CreateTicketHandler(trackers),
        new UpdateTicketHandler(trackers),
        new GetTicketHandler(trackers),
        new FindTicketsHandler(trackers),
        new HttpRequestHandler(systems, monitoring.signing()),
        PipelineHandler.github(systems),
        new FailedStepHandler(systems),
        PipelineHandler.gitlab(systems),
        PipelineHandler.codePipeline(systems, aws));
  }
}
