package dev.tasuki.configuration;

import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.declared.ActionOrigin;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.binding.SortedMaps;
import dev.tasuki.configuration.customise.FixSetting;
import dev.tasuki.configuration.customise.RunbookSettings;
import dev.tasuki.configuration.incident.IncidentSettings;
import dev.tasuki.configuration.keys.Keys;
import dev.tasuki.configuration.outbound.OutboundSettings;
import dev.tasuki.configuration.plugin.OwnActions;
import dev.tasuki.configuration.policy.ApiSettings;
import dev.tasuki.configuration.policy.Freeze;
import dev.tasuki.configuration.policy.People;
import dev.tasuki.configuration.policy.Policy;
import dev.tasuki.configuration.policy.SlackConfiguration;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.systems.DeclaredDatabase;
import dev.tasuki.configuration.systems.FollowedBranch;
import dev.tasuki.configuration.systems.NamedSystems;
import dev.tasuki.configuration.systems.ProbeSettings;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.configuration.targets.PodWork;
import dev.tasuki.configuration.targets.Ring;
import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.configuration.workflow.DeclaredWorkflow;
import dev.tasuki.runs.breaker.Storms;
import dev.tasuki.runs.signed.Person;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;

/**
 * {@code tasuki.yml}, read and checked. Secrets are still references.
 *
 * @param runbooks folders, absolute, in order; the shipped library is behind them. With a {@link
 *     #branch}, they and {@code bundle} are those of a checkout, and no starter reads them
 * @param bundle file, absolute, of the reviewed bundle that stands in the place of folders
 * @param pagerApi base URL of PagerDuty's events, without slash at its end
 * @param evidence the payload store, one for starter and workers
 * @param links public base URLs for users: of the Temporal Web UI and of the starter
 * @param language of what many users read at one place, Slack and the Temporal Web UI: English or
 *     Japanese
 * @param zone of the times that are written once for many readers, in the Temporal Web UI
 * @param live the sections that are reloaded; the accessors of this record give them as they are
 *     now
 * @param pods what may be run within clusters
 * @param maskedPatterns the team's own regular expressions for what is masked in outside text
 * @param failover present if there is a standby
 */
public record TasukiConfiguration(
    TemporalSettings temporal,
    Links links,
    List<Path> runbooks,
    SortedMap<String, ClusterSettings> clusters,
    SortedMap<String, Account> accounts,
    SortedMap<String, Ring> rings,
    LiveSettings live,
    Optional<SlackConfiguration> slack,
    String pagerApi,
    WorkerSettings worker,
    Listen starter,
    EvidenceSettings evidence,
    Keys keys,
    Optional<JournalSettings> journal,
    Locale language,
    ZoneId zone,
    Optional<Path> bundle,
    SortedMap<String, Freeze> freezes,
    Storms storms,
    Optional<ReadinessSettings> readiness,
    PodWork pods,
    NamedSystems systems,
    ProbeSettings probes,
    OutboundSettings outbound,
    Optional<ConsoleSettings> console,
    List<String> maskedPatterns,
    TelemetrySettings telemetry,
    SortedMap<String, DeclaredDatabase> databases,
    OwnActions ownActions,
    SortedMap<String, DeclaredWorkflow> workflows,
    Optional<FailoverSettings> failover) {
  public TasukiConfiguration {
    runbooks = List.copyOf(runbooks);
    maskedPatterns = List.copyOf(maskedPatterns);
    clusters = SortedMaps.copyOf(clusters);
    accounts = SortedMaps.copyOf(accounts);
    rings = SortedMaps.copyOf(rings);
    databases = SortedMaps.copyOf(databases);
    freezes = SortedMaps.copyOf(freezes);
    workflows = SortedMaps.copyOf(workflows);
  }

  /**
   * The actions that runbooks may call here: the shipped ones, the declared requests, and those of
   * plug-ins and workflows. {@link OwnActions#problems} says what was left out.
   */
  public Catalogue catalogue() {
    return ownActions.declaredIn(systems.declaredIn(StandardCatalogue.get()));
  }

  /** The declared workflows that runbooks may call. */
  public List<DeclaredWorkflow> usableWorkflows() {
    return ownActions.all().stream()
        .filter(action -> action.origin() instanceof ActionOrigin.OwnWorkflow)
        .map(action -> Objects.requireNonNull(workflows.get(action.name())).with(action))
        .toList();
  }

  /** The branch that starters follow; absent where they read folders or a bundle. */
  public Optional<FollowedBranch> branch() {
    return systems.followed();
  }

  /** Whether it serves {@code tasuki run}; no tasuki.yml can make it so. */
  public boolean isLocalRun() {
    return people().members().keySet().stream().anyMatch(name -> name.startsWith(Person.LOCAL));
  }

  public People people() {
    return live.people();
  }

  public Policy policy() {
    return live.written().policy();
  }

  public ApiSettings api() {
    return live.written().api();
  }

  public IncidentSettings incidents() {
    return live.written().incidents();
  }

  /** The shipped runbooks and categories that can be started; absent for all. */
  public Optional<List<String>> shipped() {
    return live.written().starts().shipped();
  }

  public List<RunbookSettings> runbookSettings() {
    return live.written().starts().runbookSettings();
  }

  public List<FixSetting> fixes() {
    return live.written().starts().fixes();
  }

  public SortedMap<String, Integration> alerts() {
    return live.written().starts().alerts();
  }

  public SortedMap<String, Runner> runners() {
    return live.written().runners();
  }

  public record Links(String temporalUi, String starter) {}

  /** Where a process listens, on the loopback interface unless {@code host} says otherwise. */
  public record Listen(String host, int port, int managementPort) {}
}
