package dev.tasuki.worker.doctor;

import dev.tasuki.activities.aws.AccountCheckup;
import dev.tasuki.activities.aws.ConfiguredAccounts;
import dev.tasuki.activities.aws.PresignedTokens;
import dev.tasuki.activities.aws.SystemSigning;
import dev.tasuki.activities.gitops.render.program.RenderProgramsCheckup;
import dev.tasuki.activities.hosting.HostingCheckup;
import dev.tasuki.activities.hosting.HostingClusters;
import dev.tasuki.activities.hosting.ThisMachine;
import dev.tasuki.activities.kubernetes.access.ClusterCheckup;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.kubernetes.access.RunnerRolesCheckup;
import dev.tasuki.activities.kubernetes.control.ManagementCheckup;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.plugin.LoadedPlugins;
import dev.tasuki.activities.script.ssh.SshShells;
import dev.tasuki.activities.shipped.SystemCheckup;
import dev.tasuki.activities.slack.SlackApi;
import dev.tasuki.activities.slack.SlackChannelCheckup;
import dev.tasuki.activities.systems.monitoring.MonitoringApis;
import dev.tasuki.activities.systems.pager.PageGroups;
import dev.tasuki.activities.systems.pager.PagerDutyScheduleCheckup;
import dev.tasuki.activities.systems.pager.PagerDutySchedules;
import dev.tasuki.activities.workflow.TeamNamespaces;
import dev.tasuki.activities.workflow.WorkflowCheckup;
import dev.tasuki.catalogue.aws.operation.SdkJars;
import dev.tasuki.catalogue.declared.ActionOrigin;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.console.ConsoleLinks;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.plugin.OwnActions;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.RunnerIdentity;
import dev.tasuki.configuration.runner.SshRunner;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.systems.NamedSystem;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.configuration.targets.Pools;
import dev.tasuki.configuration.workflow.DeclaredWorkflow;
import dev.tasuki.journal.store.JournalCheckup;
import dev.tasuki.journal.store.KeptRunbooks;
import dev.tasuki.journal.store.PayloadStores;
import dev.tasuki.journal.store.SharedJournal;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.HistoryCheckup;
import dev.tasuki.protocol.doctor.KeysCheckup;
import dev.tasuki.protocol.doctor.LeftOut;
import dev.tasuki.protocol.doctor.PluginsCheckup;
import dev.tasuki.protocol.doctor.ProtectionsCheckup;
import dev.tasuki.protocol.doctor.outbound.Ways;
import dev.tasuki.protocol.policy.AllowAdvice;
import dev.tasuki.protocol.policy.RoleSource;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.iam.LeastRights;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.runner.RunnerRoles;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.namespace.Namespace;
import dev.tasuki.workflows.namespace.TemporalCheckup;
import dev.tasuki.workflows.namespace.connection.TemporalConnection;
import dev.tasuki.workflows.namespace.sharing.SharingCheckup;
import io.temporal.serviceclient.WorkflowServiceStubs;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Creates the same clients as a worker does, and the health checks that use them. */
final class WorkerParts implements AutoCloseable {
  private static final Duration SLACK_CALL = Duration.ofSeconds(10);

  private final TasukiConfiguration configuration;
  private final Locale language;
  private final Secrets secrets;
  private final Outbound outbound;
  private final WorkflowServiceStubs temporal;
  private final ConfiguredAccounts accounts;
  private final PresignedTokens tokens;
  private final ConfiguredClusters clusters;
  private final Optional<SlackApi> slack;
  private final MonitoringApis systems;
  private final SshShells shells;
  private final TeamNamespaces namespaces;
  private final StandbyParts standby;

  WorkerParts(TasukiConfiguration configuration, Secrets secrets, Locale language) {
    this.configuration = configuration;
    this.language = language;
    this.secrets = secrets;
    this.standby = new StandbyParts(configuration, secrets);

    this.temporal = TemporalConnection.open(configuration, secrets);
    this.outbound = Outbound.of(configuration.outbound(), secrets);
    this.accounts = new ConfiguredAccounts(configuration.accounts(), secrets::find, outbound);
    this.tokens = new PresignedTokens(accounts, Clock.systemUTC());
    this.clusters = new ConfiguredClusters(configuration.clusters(), tokens, outbound);
    this.systems =
        new MonitoringApis(
            new Systems(configuration.systems(), secrets::find, outbound),
            system -> new SystemSigning(accounts, system)::headers);
    this.shells = new SshShells(systems.systems().guard(), secrets::find);
    this.namespaces =
        new TeamNamespaces(
            configuration.temporal(), place -> TemporalConnection.open(place, secrets, outbound));
    this.slack =
        configuration
            .slack()
            .map(at ->
                new SlackApi(at.api(), () -> secrets.find(at.botToken()), SLACK_CALL, outbound));
  }

  List<Checkup> checkups() {
    Ways ways = new Ways(configuration, outbound, language);
    List<Checkup> all = new ArrayList<>(ways.settings());
    all.add(new TemporalCheckup(new Namespace(temporal, configuration.temporal()), language));
    all.add(KeysCheckup.ofWorker(configuration.keys(), language));
    all.add(new ProtectionsCheckup(configuration, language));
    all.add(new HistoryCheckup(configuration.keys(), secrets, language));
    PayloadStores payloads = PayloadStores.of(configuration, secrets);
    all.addAll(payloads.checkups(language));
    configuration.journal().ifPresent(at -> all.add(JournalCheckup.of(at, secrets, language)));
    all.add(
        SharingCheckup.ofDoctor(
            configuration,
            secrets,
            SharedJournal.of(configuration, secrets),
            payloads.store(),
            temporal,
            language));
    standby.ofDoctor(temporal, payloads, language).ifPresent(all::add);
    all.add(
        slack
            .<Checkup>map(api ->
                ways.shown(
                    new SlackChannelCheckup(api, channels(), language),
                    configuration.slack().orElseThrow().api()))
            .orElseGet(
                () -> new LeftOut("slack", Text.of("checkup.worker.slack.none").in(language))));
    CompletableFuture<Library> library = CompletableFuture.supplyAsync(this::library);
    SdkJars.installed()
        .filter(jars -> !jars.missing().isEmpty())
        .ifPresent(jars -> all.add(new JarsCheckup(jars, library::join, language)));
    CompletableFuture<SortedMap<String, ClusterRoles>> roles =
        library.thenApply(WorkerParts::roles);
    CompletableFuture<List<PinnedRunbook>> pinned =
        library.thenApply(
            loaded -> loaded.runbooks().values().stream().map(CheckedRunbook::pin).toList());
    configuration
        .clusters()
        .values()
        .forEach(cluster ->
            all.add(
                served(
                    "clusters." + cluster.name(),
                    cluster.pool(),
                    ways.shown(
                        new ClusterCheckup(
                            cluster,
                            clusters,
                            () ->
                                ManagementCheckup.neededOf(
                                    cluster,
                                    configuration.clusters().values(),
                                    clusters,
                                    expected(cluster, roles.join())),
                            RoleSource.of(configuration, cluster),
                            language),
                        () -> clusters.way(cluster.name())))));
    all.add(new HostingCheckup(hosting(), library::join, language));
    for (ClusterSettings cluster : configuration.clusters().values()) {
      cluster
          .argoCd()
          .management()
          .map(management -> configuration.clusters().get(management))
          .map(management ->
              new ManagementCheckup(
                  cluster, management, clusters, () -> expected(cluster, roles.join()), language))
          .ifPresent(checkup -> all.add(served(checkup.part(), cluster.pool(), checkup)));
    }
    configuration
        .accounts()
        .values()
        .forEach(account ->
            all.add(
                served(
                    "accounts." + account.name(),
                    account.pool(),
                    ways.shown(
                        new AccountCheckup(
                            account,
                            accounts,
                            () -> new LeastRights(configuration, account, pinned.join()),
                            language),
                        stsOf(account)))));
    for (NamedSystem system : configuration.systems().byName().values()) {
      Checkup read = new SystemCheckup(system, systems, language);
      Checkup checkup =
          system.has("url") ? ways.shown(read, () -> systems.systems().client(system).way()) : read;
      all.add(
          system.targets().isEmpty()
              ? checkup
              : served(checkup.part(), poolOf(system.targets()), checkup));
    }
    if (RenderProgramsCheckup.isNeeded(configuration.systems())) {
      all.add(new RenderProgramsCheckup(System.getenv(), language));
    }
    all.addAll(runners(pinned::join));
    for (DeclaredWorkflow workflow : configuration.usableWorkflows()) {
      Checkup checkup = new WorkflowCheckup(workflow, namespaces, language);
      all.add(
          workflow.targets().isEmpty()
              ? checkup
              : served(checkup.part(), poolOf(workflow.targets()), checkup));
    }
    all.addAll(seldomCalled(ways));
    configuration
        .telemetry()
        .traces()
        .ifPresent(to -> all.add(ways.reach("telemetry.traces", to.url())));
    configuration.people().duty().values().stream()
        .filter(schedule -> schedule.pagerDuty().isPresent())
        .map(schedule ->
            new PagerDutyScheduleCheckup(
                schedule,
                configuration.people(),
                new PagerDutySchedules(
                    new Systems(configuration.systems(), secrets::find, outbound)),
                language))
        .forEach(checkup -> all.add(served(checkup.part(), Optional.empty(), checkup)));
    return all;
  }

  /** Loads the plug-ins' code only if this is known to be a worker's host, and not a starter's. */
  List<Checkup> plugins(boolean loadCode) {
    if (loadCode) {
      return List.of(PluginsCheckup.ofWorker(configuration, secrets, this::loadFailures, language));
    }
    List<Checkup> all = new ArrayList<>();
    all.add(PluginsCheckup.ofWorker(configuration, secrets, TreeMap::new, language));
    if (configuration.ownActions().all().stream()
        .anyMatch(action -> action.origin() instanceof ActionOrigin.PluginJar)) {
      all.add(new LeftOut(OwnActions.KEY, Text.of("checkup.plugins.code.skipped").in(language)));
    }
    return List.copyOf(all);
  }

  private SortedMap<String, Text> loadFailures() {
    try (LoadedPlugins plugins = LoadedPlugins.load(configuration.ownActions())) {
      return plugins.failures();
    }
  }

  private List<Checkup> runners(Supplier<List<PinnedRunbook>> runbooks) {
    List<Checkup> all = new ArrayList<>();
    Collection<Runner> runners = configuration.runners().values();
    for (Runner runner : runners) {
      List<Checkup> own = new ArrayList<>();
      own.add(new RunnerCheckup(configuration, runner, runbooks, secrets, language));
      if (runner.place() instanceof SshRunner ssh) {
        for (RunnerIdentity identity : runner.identities().values()) {
          own.add(new SshLoginCheckup(runner.name(), ssh, identity, shells, language));
        }
      }
      own.forEach(checkup -> all.add(served(checkup.part(), poolOf(runner.targets()), checkup)));
    }
    for (ClusterSettings cluster : configuration.clusters().values()) {
      List<RunnerRoles> roles = RunnerRoles.of(runners, cluster.name());
      if (!roles.isEmpty()) {
        Checkup checkup =
            new RunnerRolesCheckup(
                ClusterCheckup.brief(cluster, clusters, language), roles, language);
        all.add(served(checkup.part(), cluster.pool(), checkup));
      }
    }
    return all;
  }

  private HostingClusters hosting() {
    return new HostingClusters(
        ThisMachine.ofThisProcess(),
        configuration,
        clusters,
        Duration.ofSeconds(30),
        InstantSource.system());
  }

  private static String stsOf(Account account) {
    return account
        .endpoint()
        .orElse("https://sts." + account.regions().getFirst() + ".amazonaws.com");
  }

  /**
   * Checks the connection to the pager, which is used so rarely that a blocked route would
   * otherwise show only in an emergency.
   */
  private List<Checkup> seldomCalled(Ways ways) {
    List<Checkup> all = new ArrayList<>();
    if (configuration.people().groups().values().stream()
        .anyMatch(group -> group.pager().isPresent())) {
      PageGroups pager =
          new PageGroups(
              configuration.pagerApi(),
              outbound,
              language,
              _ -> Optional.empty(),
              ConsoleLinks.OFF);
      all.add(ways.reach("pager.api", configuration.pagerApi(), pager::reach));
    }
    return all;
  }

  /** The pool of one of these targets, preferring a pool that this worker serves. */
  private Optional<String> poolOf(List<String> names) {
    TargetLookup targets = new TargetLookup(configuration);
    return names.stream()
        .map(name -> targets.find(name).flatMap(Target::pool).orElse(Pools.DEFAULT))
        .max(Comparator.comparing(configuration.worker().pools()::contains));
  }

  private List<String> channels() {
    return configuration.slack().map(one -> one.routing().all(one.channel())).orElse(List.of());
  }

  /** Skips the check if it belongs to another pool, whose workers hold the credentials. */
  private Checkup served(String part, Optional<String> pool, Checkup checkup) {
    String name = pool.orElse(Pools.DEFAULT);
    return configuration.worker().pools().contains(name)
        ? checkup
        : new LeftOut(part, Text.of("checkup.worker.pool.other", name).in(language));
  }

  /** What each runbook needs. A worker's host may have none but the shipped ones. */
  private static SortedMap<String, ClusterRoles> roles(Library library) {
    SortedMap<String, ClusterRoles> roles = new TreeMap<>();
    library.runbooks().forEach((id, runbook) -> roles.put(id, ClusterRoles.of(runbook.calls())));
    return roles;
  }

  private SortedMap<String, ClusterRoles> expected(
      ClusterSettings cluster, SortedMap<String, ClusterRoles> needed) {
    AllowAdvice advice = new AllowAdvice(configuration);
    SortedMap<String, ClusterRoles> expected = new TreeMap<>(needed);
    expected.replaceAll((id, roles) -> advice.expected(cluster, id, roles));
    return expected;
  }

  private Library library() {
    try {
      return KeptRunbooks.library(configuration, secrets);
    } catch (RunbookException e) {
      // The starter's part tells what is wrong with the bundle.
      return Library.shipped();
    }
  }

  @Override
  public void close() {
    slack.ifPresent(SlackApi::close);
    shells.close();
    namespaces.close();
    standby.close();
    clusters.close();
    tokens.close();
    accounts.close();
    temporal.shutdownNow();
  }
}
