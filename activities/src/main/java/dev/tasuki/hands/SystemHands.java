package dev.tasuki.hands;

import dev.tasuki.activity.Hand;
import dev.tasuki.aws.call.AwsCalls;
import dev.tasuki.monitoring.AlertStateHand;
import dev.tasuki.monitoring.ListSilencesHand;
import dev.tasuki.monitoring.MonitoringApis;
import dev.tasuki.monitoring.QueryAlertsHand;
import dev.tasuki.monitoring.QueryDatadogHand;
import dev.tasuki.monitoring.QueryPrometheusHand;
import dev.tasuki.monitoring.SilenceHand;
import dev.tasuki.monitoring.UnsilenceHand;
import dev.tasuki.outbound.Systems;
import dev.tasuki.pager.PagerEventHand;
import dev.tasuki.pager.PagerIncidentHand;
import dev.tasuki.pipeline.PipelineHand;
import dev.tasuki.ticket.CreateTicketHand;
import dev.tasuki.ticket.FindTicketsHand;
import dev.tasuki.ticket.GetTicketHand;
import dev.tasuki.ticket.Trackers;
import dev.tasuki.ticket.UpdateTicketHand;
import java.util.List;

/** The hands for alerts, metrics, the pager, tickets and pipelines. */
public final class SystemHands {
  private SystemHands() {}

  public static List<Hand<?, ?>> on(MonitoringApis monitoring, AwsCalls aws) {
    Systems systems = monitoring.systems();
    Trackers trackers = new Trackers(systems);
    return List.of(
        new AlertStateHand(monitoring),
        new QueryAlertsHand(monitoring),
        new ListSilencesHand(monitoring),
        new SilenceHand(monitoring),
        new UnsilenceHand(monitoring),
        new QueryPrometheusHand(monitoring),
        new QueryDatadogHand(systems),
        new PagerEventHand(systems),
        new PagerIncidentHand(systems),
        new CreateTicketHand(trackers),
        new UpdateTicketHand(trackers),
        new GetTicketHand(trackers),
        new FindTicketsHand(trackers),
        PipelineHand.github(systems),
        PipelineHand.gitlab(systems),
        PipelineHand.codePipeline(systems, aws));
  }
}
