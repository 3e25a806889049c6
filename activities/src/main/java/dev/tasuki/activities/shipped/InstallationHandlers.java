package dev.tasuki.activities.shipped;

import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.database.EndSessionsHandler;
import dev.tasuki.activities.database.ReadSessionsHandler;
import dev.tasuki.activities.database.ReadStatementsHandler;
import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.knowledge.ChangeFreezeHandler;
import dev.tasuki.activities.knowledge.DescribeServiceHandler;
import dev.tasuki.activities.knowledge.ListClustersHandler;
import dev.tasuki.activities.knowledge.MatchRunbooksHandler;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.probe.DatabaseConnections;
import dev.tasuki.activities.probe.DnsLookupHandler;
import dev.tasuki.activities.probe.HttpProbeHandler;
import dev.tasuki.activities.probe.InspectTlsHandler;
import dev.tasuki.activities.probe.ProbeHosts;
import dev.tasuki.activities.probe.ProbeSecrets;
import dev.tasuki.activities.probe.SqlProbeHandler;
import dev.tasuki.activities.probe.TcpProbeHandler;
import dev.tasuki.activities.recipient.Addressees;
import dev.tasuki.activities.slack.IncidentRouting;
import dev.tasuki.activities.slack.OpenChannelHandler;
import dev.tasuki.activities.slack.PostMessageHandler;
import dev.tasuki.activities.slack.SendNotificationHandler;
import dev.tasuki.activities.slack.SlackApi;
import dev.tasuki.activities.systems.mail.SendMailHandler;
import dev.tasuki.activities.systems.phone.CallPhoneHandler;
import dev.tasuki.catalogue.kubernetes.fixes.TeamRow;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.customise.FixSetting;
import dev.tasuki.configuration.policy.Freeze;
import dev.tasuki.configuration.policy.SlackConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.systems.DeclaredDatabase;
import dev.tasuki.configuration.systems.ProbeSettings;
import dev.tasuki.journal.store.KeptRunbooks;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.search.RunbookSearch;
import dev.tasuki.runs.start.Target;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The handlers that depend on the installation's members, runbooks, freezes and probe settings.
 *
 * @param slack absent if Slack is not configured
 * @param channel id of the channel where runs are announced
 * @param routing redirects an incident's runs to the incident's channel
 */
public record InstallationHandlers(
    ProbeSettings probes,
    Map<String, DeclaredDatabase> databases,
    List<String> clusterNames,
    Secrets secrets,
    Addressees people,
    Supplier<RunbookSearch> search,
    Supplier<List<TeamRow>> teamRows,
    Supplier<List<Freeze>> freezes,
    Function<String, Target> places,
    Optional<SlackApi> slack,
    String channel,
    IncidentRouting routing) {
  /** The handlers for an empty configuration. */
  public static final InstallationHandlers NONE =
      new InstallationHandlers(
          ProbeSettings.NONE,
          Map.of(),
          List.of(),
          Secrets.of(Map.of()),
          Addressees.NOBODY,
          () -> new RunbookSearch(Library.shipped().runbooks().values()),
          List::of,
          List::of,
          _ -> Target.none(),
          Optional.empty(),
          "",
          IncidentRouting.NONE);

  /**
   * Those of a configuration.
   *
   * @param freezes those of tasuki.yml and those that users declared
   * @param places the cluster or account of a name; throws for an unknown one
   */
  public static InstallationHandlers of(
      TasukiConfiguration configuration,
      Secrets secrets,
      Supplier<List<Freeze>> freezes,
      Function<String, Target> places,
      Optional<SlackApi> slack,
      IncidentRouting routing) {
    return new InstallationHandlers(
        configuration.probes(),
        configuration.databases(),
        List.copyOf(configuration.clusters().keySet()),
        secrets,
        new Addressees(configuration::people, configuration.language(), InstantSource.system()),
        () ->
            MatchRunbooksHandler.search(
                KeptRunbooks.orLocal(configuration, secrets), configuration),
        () -> configuration.fixes().stream().map(FixSetting::row).toList(),
        freezes,
        places,
        slack,
        configuration.slack().map(SlackConfiguration::channel).orElse(""),
        routing);
  }

  public HandlerList on(Systems systems, AwsCalls aws) {
    ProbeHosts hosts = new ProbeHosts(probes, systems.guard());
    ProbeSecrets logins = new ProbeSecrets(secrets, aws);
    List<ActionHandler<?, ?>> handlers =
        List.of(
            new CallPhoneHandler(systems, aws, people),
            new ChangeFreezeHandler(freezes, places, InstantSource.system()),
            new DescribeServiceHandler(systems),
            new DnsLookupHandler(probes),
            new HttpProbeHandler(hosts, logins),
            new InspectTlsHandler(hosts, InstantSource.system()),
            new ListClustersHandler(clusterNames),
            new MatchRunbooksHandler(search, people.language()),
            new SendMailHandler(systems, aws, people),
            new SqlProbeHandler(hosts, logins),
            new TcpProbeHandler(hosts));
    if (slack.isEmpty()) {
      return new HandlerList(handlers, Set.of("people.notify", "slack.open-channel", "slack.post"));
    }
    PostMessageHandler posting = new PostMessageHandler(slack.get(), channel, routing);
    return new HandlerList(handlers, Set.of())
        .with(
            List.of(
                posting,
                new SendNotificationHandler(posting, people),
                new OpenChannelHandler(slack.get(), people)));
  }

  List<ActionHandler<?, ?>> onDatabases(Systems systems, AwsCalls aws, KubernetesClients clusters) {
    DatabaseConnections connections =
        new DatabaseConnections(systems.guard(), new ProbeSecrets(secrets, aws));
    return List.of(
        new ReadSessionsHandler(databases, places, connections, clusters),
        new ReadStatementsHandler(databases, places, connections, clusters),
        new EndSessionsHandler(databases, connections, clusters));
  }
}
