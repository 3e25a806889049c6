package dev.tasuki.worker;

import dev.tasuki.activities.aws.AccountAccess;
import dev.tasuki.activities.aws.AccountRights;
import dev.tasuki.activities.aws.AwsFailures;
import dev.tasuki.activities.aws.ConfiguredAccounts;
import dev.tasuki.activities.aws.ListUnitAccounts;
import dev.tasuki.activities.aws.PresignedTokens;
import dev.tasuki.activities.aws.PresignedUploads;
import dev.tasuki.activities.aws.SystemSigning;
import dev.tasuki.activities.aws.generic.ParameterSecrets;
import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.dispatch.ActionActivity;
import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.dispatch.StoreEvidence;
import dev.tasuki.activities.dispatch.SurveyBindings;
import dev.tasuki.activities.hosting.HostingClusters;
import dev.tasuki.activities.hosting.HostingWarnings;
import dev.tasuki.activities.hosting.ThisMachine;
import dev.tasuki.activities.kubernetes.access.ClusterRights;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.kubernetes.access.Identity;
import dev.tasuki.activities.kubernetes.access.KubernetesFailures;
import dev.tasuki.activities.kubernetes.container.PodWorks;
import dev.tasuki.activities.kubernetes.node.Uploads;
import dev.tasuki.activities.kubernetes.read.ListChoices;
import dev.tasuki.activities.notice.ChatNotices;
import dev.tasuki.activities.notice.DeliverNotice;
import dev.tasuki.activities.notice.OwnerNotices;
import dev.tasuki.activities.notice.ReadPageAnswers;
import dev.tasuki.activities.outbound.SystemFailure;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.plugin.ContextSources;
import dev.tasuki.activities.plugin.LoadedPlugins;
import dev.tasuki.activities.recipient.Addressees;
import dev.tasuki.activities.rights.RightsWarnings;
import dev.tasuki.activities.shipped.IncidentHandlers;
import dev.tasuki.activities.shipped.InstallationHandlers;
import dev.tasuki.activities.shipped.ScriptHandlers;
import dev.tasuki.activities.shipped.ShippedHandlers;
import dev.tasuki.activities.slack.Announcer;
import dev.tasuki.activities.slack.IncidentChannel;
import dev.tasuki.activities.slack.IncidentPosts;
import dev.tasuki.activities.slack.IncidentRouting;
import dev.tasuki.activities.slack.SlackApi;
import dev.tasuki.activities.slack.SlackFailures;
import dev.tasuki.activities.slack.TellOfBreaker;
import dev.tasuki.activities.systems.monitoring.MonitoringApis;
import dev.tasuki.activities.systems.monitoring.PolledAlertmanagers;
import dev.tasuki.activities.systems.pager.PageGroups;
import dev.tasuki.activities.systems.service.ServiceConnector;
import dev.tasuki.activities.trust.Credentials;
import dev.tasuki.activities.trust.ReachableTargets;
import dev.tasuki.activities.trust.Trust;
import dev.tasuki.activities.webhook.ChatWebhooks;
import dev.tasuki.activities.webhook.RunNotices;
import dev.tasuki.activities.webhook.WebhookAnnouncer;
import dev.tasuki.activities.workflow.TeamNamespaces;
import dev.tasuki.activities.workflow.WorkflowServices;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.configuration.console.RunPageLinks;
import dev.tasuki.configuration.keys.HistorySettings;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.policy.Group;
import dev.tasuki.configuration.policy.SlackConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.journal.store.JournalledSwitches;
import dev.tasuki.journal.store.Journals;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.activity.Announced;
import dev.tasuki.protocol.activity.Announcement;
import dev.tasuki.protocol.activity.TargetRequest;
import dev.tasuki.protocol.binding.ConfiguredDestinations;
import dev.tasuki.protocol.incident.IncidentCard;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.UsedIds;
import dev.tasuki.protocol.oneoff.OneOffBounds;
import dev.tasuki.protocol.policy.CurrentApprovers;
import dev.tasuki.protocol.policy.GatePolicies;
import dev.tasuki.runs.pause.SwitchboardCopies;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.slack.run.Mentions;
import dev.tasuki.slack.run.MessageContext;
import dev.tasuki.worker.incident.IncidentsOfRuns;
import dev.tasuki.worker.incident.PresentSeverities;
import dev.tasuki.worker.lock.AskForLock;
import dev.tasuki.worker.pause.AskForSwitches;
import dev.tasuki.worker.pause.FreezeCalendar;
import dev.tasuki.worker.pause.PauseMemory;
import dev.tasuki.worker.pause.SwitchWatch;
import dev.tasuki.worker.pause.TemporalSwitchboard;
import dev.tasuki.workflows.failover.SideWatch;
import dev.tasuki.workflows.pause.recovery.SwitchesRecovery;
import dev.tasuki.workflows.run.TaskQueues;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Factory;
import io.temporal.activity.Activity;
import io.temporal.activity.ActivityInfo;
import io.temporal.client.WorkflowClient;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Function;
import java.util.stream.Stream;

/** Creates the action handlers, with one client for each cluster and account. */
@Factory
final class HandlerFactory {
  private static final Duration SLACK_CALL = Duration.ofSeconds(10);

  /** Long enough for another worker to take over the count of a lost one. */
  private static final Duration COUNTING = Duration.ofSeconds(20);

  @Singleton
  @Bean(preDestroy = "close")
  PresignedTokens tokens(ConfiguredAccounts accounts) {
    return new PresignedTokens(accounts, Clock.systemUTC());
  }

  @Singleton
  @Bean(preDestroy = "close")
  ConfiguredClusters clusters(
      TasukiConfiguration configuration, PresignedTokens tokens, Secrets secrets) {
    return new ConfiguredClusters(
        configuration.clusters(), tokens, Outbound.of(configuration.outbound(), secrets));
  }

  @Singleton
  @Bean(preDestroy = "close")
  ConfiguredAccounts accounts(TasukiConfiguration configuration, Secrets secrets) {
    return new ConfiguredAccounts(
        configuration.accounts(), secrets::find, Outbound.of(configuration.outbound(), secrets));
  }

  @Singleton
  @Bean(preDestroy = "close")
  Journal journal(TasukiConfiguration configuration, Secrets secrets) {
    return Journals.open("worker", configuration, secrets, InstantSource.system());
  }

  @Singleton
  IncidentsOfRuns incidents(
      TasukiConfiguration configuration, WorkflowClient client, UsedIds journalled) {
    return new IncidentsOfRuns(
        client, configuration, journalled, InstantSource.system(), ForkJoinPool.commonPool());
  }

  @Singleton
  Systems systems(TasukiConfiguration configuration, Secrets secrets) {
    return new Systems(
        configuration.systems(), secrets::find, Outbound.of(configuration.outbound(), secrets));
  }

  @Singleton
  @Bean(preDestroy = "close")
  SdkCalls aws(
      TasukiConfiguration configuration, ConfiguredAccounts accounts, WorkflowClient client) {
    return new SdkCalls(
        new AccountAccess(
            accounts,
            configuration.clusters().values(),
            new TemporalTargetCounts(client, COUNTING)),
        accounts.outbound());
  }

  @Singleton
  Credentials credentials(
      TasukiConfiguration configuration,
      Verifier verifier,
      WorkflowClient client,
      IncidentsOfRuns incidents,
      WorkerStanding standing) {
    GatePolicies policies = new GatePolicies(configuration);
    StepTargets places = new StepTargets(configuration);
    TemporalHistories histories = new TemporalHistories(client);
    return new Trust(
            verifier,
            histories,
            policies::of,
            new CurrentApprovers(configuration)::of,
            configuration.keys().history().flatMap(HistorySettings::requiredFrom),
            places::find,
            new PresentSeverities(configuration, incidents)::ofIncident,
            new ReachableTargets(configuration),
            TaskQueues.DEFAULT,
            InstantSource.system())
        .admitting(new NewRuns(configuration, histories))
        .within(() -> OneOffBounds.of(configuration))
        .with(standing.check);
  }

  @Singleton
  @Bean(preDestroy = "close")
  SwitchWatch switches(
      TasukiConfiguration configuration,
      PayloadStores payloads,
      Secrets secrets,
      Journal journal,
      Verifier verifier,
      WorkflowClient client,
      SideWatch side) {
    InstantSource clock = InstantSource.system();
    SwitchboardCopies copies = JournalledSwitches.of(configuration, secrets, journal, clock);
    return new SwitchWatch(
        new TemporalSwitchboard(
            new SwitchesRecovery(client, configuration, copies, payloads.store(), clock)),
        side,
        new PauseMemory(verifier),
        new FreezeCalendar(List.copyOf(configuration.freezes().values()), verifier, clock),
        new StepTargets(configuration)::find,
        System::nanoTime);
  }

  @Singleton
  @Bean(preDestroy = "close")
  LoadedPlugins plugins(TasukiConfiguration configuration) {
    return LoadedPlugins.load(configuration.ownActions());
  }

  @Singleton
  ActionActivity handlers(
      TasukiConfiguration configuration,
      TeamNamespaces namespaces,
      PayloadStores payloads,
      Secrets secrets,
      ConfiguredClusters clusters,
      ConfiguredAccounts accounts,
      SdkCalls aws,
      WorkflowClient client,
      Credentials credentials,
      SwitchWatch switches,
      WorkerCounts counts,
      Journal journal,
      Systems systems,
      Verifier verifier,
      IncidentsOfRuns incidents,
      LoadedPlugins plugins,
      WorkerStanding standing,
      SideWatch side,
      TestHandlers more) {
    Optional<PayloadStore> store = payloads.payloads();
    PodWorks works = new PodWorks(configuration.pods(), store);
    List<EngineActivity<?, ?>> engine = new ArrayList<>();
    engine.add(new AskForPolicy(configuration, new PresentSeverities(configuration, incidents)));
    StepTargets places = new StepTargets(configuration);
    engine.add(places);
    Outbound outbound = Outbound.of(configuration.outbound(), secrets);
    PageGroups pager =
        new PageGroups(
            configuration.pagerApi(),
            outbound,
            configuration.language(),
            group ->
                Optional.ofNullable(configuration.people().groups().get(group))
                    .flatMap(Group::pager)
                    .map(secrets::find),
            ConsoleLinks.of(configuration));
    engine.add(pager);
    engine.add(new AskForLock(client));
    engine.add(new LackingRights(configuration, clusters, accounts));
    engine.add(new AskForReview(client));
    engine.add(new WhoCancelled(client));
    engine.add(new AskForSwitches(client, switches));
    engine.add(new StoreEvidence(store));
    engine.add(new ListUnitAccounts(accounts, aws, verifier, InstantSource.system()));
    engine.add(new ListChoices(clusters, verifier, InstantSource.system()));
    IncidentRouting routing = new IncidentRouting(Optional.of(incidents));
    Optional<SlackConfiguration> slack = configuration.slack();
    Optional<SlackApi> slackApi = Optional.empty();
    Optional<EngineActivity<Announcement, Announced>> announcer = Optional.empty();
    if (slack.isPresent()) {
      // Lives as long as the process; each call asks for the token anew, so that it can be rotated.
      SlackApi api =
          new SlackApi(
              slack.get().api(), () -> secrets.find(slack.get().botToken()), SLACK_CALL, outbound);
      slackApi = Optional.of(api);
      MessageContext around =
          new MessageContext(
              new Mentions(configuration, InstantSource.system()),
              pages(configuration),
              pager::run);
      announcer =
          Optional.of(
              counts.counted(
                  new Announcer(
                      api,
                      announcing(configuration, slack.get(), side, payloads),
                      around,
                      routing)));
      engine.add(
          counts.counted(new TellOfBreaker(api, slack.get().channel(), configuration.language())));
    }
    ChannelOffers offers = new ChannelOffers(configuration);
    ChatWebhooks webhooks = new ChatWebhooks(systems);
    engine.addAll(standing.activities(slackApi, webhooks));
    OwnerNotices owners = new OwnerNotices(configuration, webhooks, InstantSource.system());
    engine.add(
        owners.toWebhookOr(
            slackApi.map(api -> counts.counted(owners.toSlack(api, slack.orElseThrow())))));
    if (configuration.systems().hasWebhooks()) {
      RunNotices notices =
          new RunNotices(
              configuration.language(), configuration.zone(), RunPageLinks.of(configuration)::page);
      engine.add(offers.before(new WebhookAnnouncer(webhooks, notices, announcer)::run));
    } else {
      announcer.ifPresent(toSlack -> engine.add(offers.before(toSlack::run)));
    }
    InstallationHandlers installation =
        InstallationHandlers.of(
            configuration,
            secrets,
            switches::freezes,
            name -> places.run(new TargetRequest(name)),
            slackApi,
            routing);
    Uploads uploads = new PresignedUploads(accounts, Clock.systemUTC());
    PolledAlertmanagers polled =
        new PolledAlertmanagers(
            () -> configuration.alerts().values(),
            poll ->
                ServiceConnector.of(clusters.of(poll.cluster(), Identity.READ), System.getenv()),
            outbound);
    HandlerList handlers =
        ShippedHandlers.on(
                clusters,
                works,
                uploads,
                aws,
                ParameterSecrets.of(configuration, secrets),
                installation,
                new MonitoringApis(
                    systems, system -> new SystemSigning(accounts, system)::headers, polled))
            .with(IncidentHandlers.on(incidents, configuration))
            .with(
                new WorkflowServices(
                        namespaces, InstantSource.system(), configuration.worker().restoredAt())
                    .handlers(configuration.usableWorkflows()))
            .with(
                ScriptHandlers.on(
                    configuration, secrets, clusters, aws, systems, payloads.store(), journal))
            .with(more.all())
            .withPlugins(
                plugins.handlers(new ContextSources(clusters, aws, outbound, secrets)),
                plugins::whyUnusable)
            .goingTo(new ConfiguredDestinations(configuration, clusters::server))
            .withWarnings(
                new HostingWarnings(hosting(configuration, clusters), aws)
                    .andThen(
                        new RightsWarnings(
                            new ClusterRights(clusters),
                            new AccountRights(configuration, accounts),
                            configuration.catalogue())));
    engine.add(new SurveyBindings(handlers, verifier, InstantSource.system()));
    Addressees people = installation.people();
    engine.add(
        slackApi
            .map(api -> counts.counted(new IncidentChannel(api, people, configuration)))
            .orElse(
                EngineActivity.of(
                    ActivityNames.INCIDENT_CARD, IncidentCard.class, IncidentCard::notShown)));
    engine.add(
        new DeliverNotice(
            configuration,
            people,
            places::find,
            handlers,
            pager,
            new ChatNotices(
                slackApi.map(api -> new IncidentPosts(api, people, configuration)),
                webhooks,
                places::find,
                configuration)));
    engine.add(new ReadPageAnswers(configuration, systems, InstantSource.system()));
    return new ActionActivity(
        handlers,
        engine,
        credentials,
        switches,
        List.of(
            new KubernetesFailures(), new AwsFailures(), new SlackFailures(), SystemFailure.READER),
        store,
        configuration.worker().restoredAt(),
        journal);
  }

  private static HostingClusters hosting(
      TasukiConfiguration configuration, ConfiguredClusters clusters) {
    HostingClusters hosting =
        new HostingClusters(
            ThisMachine.ofThisProcess(),
            configuration,
            clusters,
            Duration.ofSeconds(1),
            InstantSource.system());
    hosting.prepare();
    return hosting;
  }

  /** A long run goes on in further executions; an activity of the run itself is in the latest. */
  private static Function<RunView, String> pages(TasukiConfiguration configuration) {
    RunPageLinks links = RunPageLinks.of(configuration);
    return view -> {
      ActivityInfo info = Activity.getExecutionContext().getInfo();
      return view.id().equals(info.getWorkflowId())
          ? links.page(view, Objects.requireNonNull(info.getWorkflowRunId()))
          : links.page(view);
    };
  }

  private static Announcer.Settings announcing(
      TasukiConfiguration configuration,
      SlackConfiguration slack,
      SideWatch side,
      PayloadStores payloads) {
    return new Announcer.Settings(
        view -> slack.routing().of(view.runbook(), view.target(), slack.channel()),
        channel -> slack.routing().language(channel).orElse(configuration.language()),
        announcement ->
            Activity.getExecutionContext().getInfo().getAttempt() == 1
                && Stream.of(configuration.worker().restoredAt(), side.lastFailover())
                    .flatMap(Optional::stream)
                    .noneMatch(announcement.view().start().at()::isBefore),
        payloads.store(),
        InstantSource.system());
  }
}
