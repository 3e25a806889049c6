package dev.tasuki.configuration;

import dev.tasuki.configuration.local.LocalRun;
import dev.tasuki.configuration.policy.Allowance;
import dev.tasuki.configuration.policy.Freeze;
import dev.tasuki.configuration.policy.GateRule;
import dev.tasuki.configuration.policy.Group;
import dev.tasuki.configuration.policy.Member;
import dev.tasuki.configuration.policy.People;
import dev.tasuki.configuration.policy.Policy;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.configuration.runner.LocalRunner;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.RunnerIdentity;
import dev.tasuki.configuration.runner.RunnerPlace;
import dev.tasuki.configuration.runner.RunnerSecret;
import dev.tasuki.configuration.runner.UserSshRunner;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.systems.NamedSystems;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.AccountLimits;
import dev.tasuki.configuration.targets.ArgoCdSettings;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.configuration.targets.Environments;
import dev.tasuki.runs.signed.Person;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The configuration of a local run. It takes from the team's tasuki.yml what steps can use, and
 * nothing that governs a server: no users, policy, freezes, alerts or Slack, and no credentials of
 * clusters and accounts.
 */
public final class LocalConfiguration {
  private static final String GROUP = "@you";
  private static final Duration REQUEST_STAYS_OPEN = Duration.ofDays(30);
  private static final Duration APPROVAL_LASTS = Duration.ofHours(1);
  private static final Instant FAR_FUTURE = Instant.parse("9999-01-01T00:00:00Z");

  private final LocalRun run;
  private final TasukiConfiguration own;
  private final TasukiConfiguration team;

  private LocalConfiguration(LocalRun run, TasukiConfiguration own, TasukiConfiguration team) {
    this.run = run;
    this.own = own;
    this.team = team;
  }

  /**
   * Joins the two files.
   *
   * @param generated has the ports, the keys and one member; no variable overrides it
   */
  public static Loaded load(LocalRun run, Path generated, SortedMap<String, String> environment) {
    Loaded own = ConfigurationReader.read(generated, new TreeMap<>());
    Loaded team = team(run.settings(), environment);
    if (own.configuration().isEmpty() || team.configuration().isEmpty()) {
      return own.configuration().isEmpty() ? own : team;
    }
    LocalConfiguration joined =
        new LocalConfiguration(run, own.configuration().get(), team.configuration().get());
    return new Loaded(Optional.of(joined.in(environment)), List.of(), own.source());
  }

  /** The team's tasuki.yml; without one, the defaults with the proxy of the environment. */
  public static Loaded team(Optional<String> file, SortedMap<String, String> environment) {
    return file.isPresent()
        ? ConfigurationReader.read(Path.of(file.get()), environment)
        : ConfigurationReader.read(Path.of("tasuki.yml"), "", environment, _ -> {});
  }

  private TasukiConfiguration in(SortedMap<String, String> environment) {
    LiveSettings.Sections sections =
        new LiveSettings.Sections(
            people(),
            policy(),
            own.api(),
            own.incidents(),
            new LiveSettings.Starts(
                own.shipped(),
                team.runbookSettings().stream()
                    .filter(one -> run.runbooks().contains(one.runbook().text()))
                    .toList(),
                List.of(),
                own.alerts()),
            runners(environment));
    return new TasukiConfiguration(
        own.temporal(),
        own.links(),
        own.runbooks(),
        clusters(),
        accounts(),
        own.rings(),
        own.live().with(sections),
        own.slack(),
        own.pagerApi(),
        own.worker(),
        own.starter(),
        own.evidence(),
        own.keys(),
        own.journal(),
        own.language(),
        own.zone(),
        own.bundle(),
        freezes(),
        own.storms(),
        own.readiness(),
        team.pods(),
        new NamedSystems(team.systems().byName(), team.systems().allowLoopback()),
        team.probes(),
        team.outbound(),
        own.console(),
        team.maskedPatterns(),
        own.telemetry(),
        team.databases(),
        team.ownActions(),
        team.workflows(),
        Optional.empty());
  }

  private People people() {
    String name = Person.LOCAL + run.user();
    Member generated = own.people().members().firstEntry().getValue();
    SortedMap<String, Group> groups = new TreeMap<>();
    Stream.of(List.of(GROUP), run.groups(), team.people().groups().keySet())
        .flatMap(Collection::stream)
        .forEach(group -> groups.put(group, new Group(group, List.of(name))));
    return new People(
        new TreeMap<>(Map.of(name, new Member(name, Optional.empty(), generated.tokens()))),
        groups);
  }

  private static Policy policy() {
    List<String> any = List.of();
    return new Policy(
        List.of(
            new GateRule(any, any, List.of(GROUP), 1, REQUEST_STAYS_OPEN, APPROVAL_LASTS, false)),
        List.of(new Allowance(List.of(Verb.EXECUTE.word()), any, any, List.of(GROUP))),
        Optional.empty());
  }

  /** The worker takes the run up before an abort can reach it. A freeze lets only undos pass. */
  private SortedMap<String, Freeze> freezes() {
    SortedMap<String, Freeze> freezes = new TreeMap<>();
    if (run.aborting()) {
      Freeze.When always = new Freeze.Once(Instant.EPOCH, FAR_FUTURE);
      freezes.put("abort", new Freeze("abort", always, List.of(), List.of(), List.of(), "--abort"));
    }
    return freezes;
  }

  private boolean isInRun(String cluster) {
    return run.clusters().stream().anyMatch(one -> one.name().equals(cluster));
  }

  private SortedMap<String, ClusterSettings> clusters() {
    SortedMap<String, ClusterSettings> clusters = new TreeMap<>();
    for (LocalRun.Cluster cluster : run.clusters()) {
      Optional<ClusterSettings> declared = Optional.ofNullable(team.clusters().get(cluster.name()));
      String declaredAccount = declared.map(ClusterSettings::account).orElse("");
      ClusterAccess access =
          ClusterAccess.of(
              new ClusterAccess.Login.Kubeconfig(
                  cluster.kubeconfig().stream().map(Path::of).toList(),
                  Optional.of(cluster.context())));
      clusters.put(
          cluster.name(),
          new ClusterSettings(
              cluster.name(),
              declared.map(ClusterSettings::environment).orElse(Environments.PRODUCTION),
              run.account()
                  .map(LocalRun.AwsAccount::name)
                  .filter(name -> declaredAccount.isEmpty() || name.equals(declaredAccount))
                  .orElse(""),
              cluster.region().isEmpty()
                  ? declared.map(ClusterSettings::region).orElse("")
                  : cluster.region(),
              GROUP,
              access,
              Optional.of(access),
              Optional.empty(),
              declared.map(ClusterSettings::mayChange).orElse(List.of()),
              cluster.eksName().or(() -> declared.flatMap(ClusterSettings::eksName)),
              declared
                  .map(ClusterSettings::argoCd)
                  .filter(argo -> argo.management().stream().allMatch(this::isInRun))
                  .orElse(ArgoCdSettings.OWN.alsoAt(cluster.name()))));
    }
    return clusters;
  }

  private SortedMap<String, Account> accounts() {
    SortedMap<String, Account> accounts = new TreeMap<>();
    run.account().ifPresent(account -> accounts.put(account.name(), account(account)));
    return accounts;
  }

  private Account account(LocalRun.AwsAccount account) {
    Optional<Account> declared = Optional.ofNullable(team.accounts().get(account.name()));
    return new Account(
        account.name(),
        declared.map(Account::environment).orElse(Environments.PRODUCTION),
        account.id(),
        GROUP,
        Stream.concat(
                Stream.of(account.region()), declared.stream().flatMap(it -> it.regions().stream()))
            .distinct()
            .toList(),
        account.endpoint(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        declared.map(Account::limits).orElse(AccountLimits.DEFAULT));
  }

  /**
   * The user holds a runner's keys and has chosen the file, so its lists of runbooks do not count.
   */
  private SortedMap<String, Runner> runners(SortedMap<String, String> environment) {
    SortedMap<String, Runner> runners = new TreeMap<>();
    for (RunnerPlace place : List.of(machine(), new UserSshRunner(Path.of(run.scriptState())))) {
      runners.put(place.key(), undeclared(place, environment));
    }
    team.runners()
        .forEach((name, runner) ->
            runners.put(
                name,
                new Runner(
                    name,
                    runner.place(),
                    runner.identities(),
                    runner.secrets(),
                    run.runbooks(),
                    runner.targets(),
                    List.of(),
                    true)));
    return runners;
  }

  /** Scripts that read run as the same user as all others. */
  private Runner undeclared(RunnerPlace place, SortedMap<String, String> environment) {
    SortedMap<String, RunnerSecret> secrets = new TreeMap<>();
    environment.keySet().stream()
        .filter(LocalRunner::holdsSecret)
        .forEach(name ->
            secrets.put(
                LocalRunner.secretOf(name),
                new RunnerSecret.OnWorker(new SecretReference("env:" + name))));
    List<String> names = List.copyOf(secrets.keySet());
    SortedMap<String, RunnerIdentity> identities = new TreeMap<>();
    for (boolean reads : List.of(false, true)) {
      String name = reads ? "reading" : RunnerIdentity.DEFAULT;
      identities.put(
          name,
          new RunnerIdentity(
              name, reads, false, names, Optional.empty(), Optional.empty(), Optional.empty()));
    }
    return new Runner(
        place.key(), place, identities, secrets, run.runbooks(), List.of(), List.of(), true);
  }

  private LocalRunner machine() {
    SortedMap<String, String> kubeconfigs = new TreeMap<>();
    run.clusters()
        .forEach(
            one -> kubeconfigs.put(one.name(), String.join(File.pathSeparator, one.kubeconfig())));
    return new LocalRunner(Path.of(run.directory()), run.scriptState(), kubeconfigs, run.account());
  }
}
