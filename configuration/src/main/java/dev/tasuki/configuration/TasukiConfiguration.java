package dev.tasuki.configuration;

import dev.tasuki.configuration.alert.AlertSettings;
import dev.tasuki.configuration.console.ConsoleSettings;
import dev.tasuki.configuration.customise.RunbookSettings;
import dev.tasuki.configuration.incident.IncidentSettings;
import dev.tasuki.configuration.incident.OnCallSchedule;
import dev.tasuki.configuration.outbound.OutboundSettings;
import dev.tasuki.configuration.policy.ApiSettings;
import dev.tasuki.configuration.policy.Contact;
import dev.tasuki.configuration.policy.Freeze;
import dev.tasuki.configuration.policy.SlackRouting;
import dev.tasuki.configuration.policy.Substitute;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.configuration.reload.LiveSettings;
import dev.tasuki.configuration.secret.Keys;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.systems.DeclaredDatabase;
import dev.tasuki.configuration.systems.NamedSystems;
import dev.tasuki.configuration.systems.ProbeSettings;
import dev.tasuki.configuration.targets.AccountLimits;
import dev.tasuki.configuration.targets.AccountRole;
import dev.tasuki.configuration.targets.AwsPartitions;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.Guarded;
import dev.tasuki.configuration.targets.PodWork;
import dev.tasuki.configuration.targets.Ring;
import dev.tasuki.configuration.temporal.TemporalAccess;
import dev.tasuki.runs.breaker.Storms;
import dev.tasuki.runs.signed.BreakGlass;
import dev.tasuki.runs.signed.ContainFirst;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * {@code tasuki.yml}, read and checked. Secrets are still references.
 *
 * @param runbooks folders, absolute, in order; the shipped library is behind them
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
 */
public record TasukiConfiguration(
    Temporal temporal,
    Links links,
    List<Path> runbooks,
    SortedMap<String, Cluster> clusters,
    SortedMap<String, Account> accounts,
    SortedMap<String, Ring> rings,
    LiveSettings live,
    Optional<Slack> slack,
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
    SortedMap<String, DeclaredDatabase> databases) {
  public TasukiConfiguration {
    runbooks = List.copyOf(runbooks);
    maskedPatterns = List.copyOf(maskedPatterns);
    clusters = sorted(clusters);
    accounts = sorted(accounts);
    rings = sorted(rings);
    databases = sorted(databases);
    freezes = sorted(freezes);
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

  public SortedMap<String, Integration> alerts() {
    return live.written().starts().alerts();
  }

  public static <V> SortedMap<String, V> sorted(SortedMap<String, V> map) {
    return Collections.unmodifiableSortedMap(new TreeMap<>(map));
  }

  /**
   * Where Temporal is: {@code host:port} and namespace.
   *
   * @param database the file on which {@code tasuki server} runs Temporal itself
   */
  public record Temporal(
      String address, String namespace, TemporalAccess access, Optional<Path> database) {
    public Temporal(String address, String namespace, TemporalAccess access) {
      this(address, namespace, access, Optional.empty());
    }

    public Temporal(String address, String namespace) {
      this(address, namespace, TemporalAccess.OPEN);
    }
  }

  public record Links(String temporalUi, String starter) {}

  /**
   * A cluster.
   *
   * @param account name of the configured account it stands in; empty if it is on no cloud
   * @param owner group with {@code @}; empty if none
   * @param access the identity for reads
   * @param change the identity for changes; absent for a read-only cluster
   * @param pool of the workers that hold its credentials; absent for the default one
   * @param mayChange what may be changed there though it is guarded
   * @param eksName what EKS calls it; absent where it is not on EKS, or nobody said so
   */
  public record Cluster(
      String name,
      String environment,
      String account,
      String region,
      String owner,
      ClusterAccess access,
      Optional<ClusterAccess> change,
      Optional<String> pool,
      List<Guarded> mayChange,
      Optional<String> eksName) {
    public Cluster {
      mayChange = List.copyOf(mayChange);
    }
  }

  /**
   * An AWS account.
   *
   * @param regions the first is the default
   * @param endpoint replaces AWS's own, for fakes
   * @param accessKeyId with {@code secretAccessKey}, a fixed identity; otherwise the SDK's default
   *     chain
   * @param pool as of a cluster
   * @param read the role that is assumed for reads; without one, the worker's own identity reads
   * @param change assumed to change
   */
  public record Account(
      String name,
      String environment,
      String id,
      String owner,
      List<String> regions,
      Optional<String> endpoint,
      Optional<SecretReference> accessKeyId,
      Optional<SecretReference> secretAccessKey,
      Optional<String> pool,
      Optional<AccountRole> read,
      Optional<AccountRole> change,
      AccountLimits limits) {
    public Account {
      regions = List.copyOf(regions);
    }

    /** That of its first region. */
    public String partition() {
      return AwsPartitions.of(regions.isEmpty() ? "" : regions.getFirst());
    }

    /** False if it is protected, or has a role to read and none to change. */
    public boolean changeable() {
      return !limits.protectedAccount() && (read.isEmpty() || change.isPresent());
    }
  }

  /**
   * Who is who.
   *
   * @param members by name, in lower case
   * @param groups by name with {@code @}
   * @param roles a group that runbooks name → the one that it is here
   * @param duty on-call schedules by name. Their groups are among {@code groups}, with everybody
   *     who is on call at some time as members; {@link #membersOf} says who is in one now
   */
  public record People(
      SortedMap<String, Member> members,
      SortedMap<String, Group> groups,
      SortedMap<String, String> roles,
      SortedMap<String, OnCallSchedule> duty) {
    public People {
      members = sorted(members);
      groups = sorted(groups);
      roles = sorted(roles);
      duty = sorted(duty);
    }

    /** Members of whom runbooks know the groups. */
    public People(SortedMap<String, Member> members, SortedMap<String, Group> groups) {
      this(members, groups, new TreeMap<>(), new TreeMap<>());
    }

    /** The groups of a member, and of those whom that member stands in for; sorted. */
    public List<String> groupsOf(String member, Instant now) {
      LocalDate today = LocalDate.ofInstant(now, ZoneOffset.UTC);
      List<String> who =
          Stream.concat(
                  Stream.of(member),
                  members.values().stream()
                      .filter(away -> stoodInBy(away, member, today))
                      .map(Member::name))
              .toList();
      return groups.values().stream()
          .filter(group -> listedIn(group, now).stream().anyMatch(who::contains))
          .map(Group::name)
          .toList();
    }

    /** Who is in a group at this moment, with those who stand in for them; sorted. */
    public List<String> membersOf(String group, Instant now) {
      return members.keySet().stream().filter(one -> groupsOf(one, now).contains(group)).toList();
    }

    /** The same without those who stand in. */
    public List<String> listedIn(Group group, Instant now) {
      for (OnCallSchedule schedule : duty.values()) {
        if (group.name().equals(schedule.group())) {
          return schedule.onCall(now);
        }
        if (group.name().equals(schedule.backupGroup())) {
          return schedule.backup(now);
        }
      }
      return group.members();
    }

    private static boolean stoodInBy(Member away, String member, LocalDate today) {
      return away.substitute()
          .filter(substitute -> substitute.by().equals(member))
          .filter(substitute -> today.isBefore(substitute.until()))
          .isPresent();
    }
  }

  /**
   * A person.
   *
   * @param slackUser Slack's user id, such as {@code U012AB3CD}
   * @param substitute who decides in this person's place for a time
   */
  public record Member(
      String name,
      Optional<String> slackUser,
      List<Token> tokens,
      Optional<Substitute> substitute,
      Contact contact) {
    public Member {
      tokens = List.copyOf(tokens);
    }

    /** One who is there. */
    public Member(String name, Optional<String> slackUser, List<Token> tokens) {
      this(name, slackUser, tokens, Optional.empty(), Contact.NONE);
    }
  }

  /**
   * An API token, by its hash.
   *
   * @param hash {@code sha256:} and 64 hexadecimal digits over the token's bytes
   * @param expires ISO date, in UTC; the token is refused from its beginning on
   */
  public record Token(String hash, LocalDate expires) {}

  /**
   * Members who answer for something together.
   *
   * @param escalatesTo the group, with {@code @}, that is asked once this one has not answered in
   *     time; empty if none
   * @param pager routing key of PagerDuty's Events API v2 that wakes it; absent if nothing does
   */
  public record Group(
      String name,
      List<String> members,
      String escalatesTo,
      Optional<SecretReference> pager,
      Optional<String> slackGroup) {
    public Group {
      members = List.copyOf(members);
    }

    /** One that nobody stands behind, and that nothing wakes. */
    public Group(String name, List<String> members) {
      this(name, members, "", Optional.empty(), Optional.empty());
    }
  }

  /**
   * Risk × environment → approval; the first rule that fits decides, and where none fits nobody may
   * pass.
   *
   * @param may who may do what; see {@code Allowances}
   * @param alertIsRequester whether the alert counts as the requester of the fix that it has
   *     proposed
   */
  public record Policy(
      List<Rule> gates,
      List<Allowance> may,
      Optional<BreakGlass> breakGlass,
      Optional<ContainFirst> containFirst,
      boolean alertIsRequester) {
    public Policy {
      gates = List.copyOf(gates);
      may = List.copyOf(may);
    }

    /** One under which nothing begins without an approval. */
    public Policy(List<Rule> gates, List<Allowance> may, Optional<BreakGlass> breakGlass) {
      this(gates, may, breakGlass, Optional.empty(), false);
    }
  }

  /**
   * One rule of who may do what.
   *
   * @param verbs words of {@link Verb}
   * @param runbooks ids; empty for any
   * @param environments empty for any
   * @param who groups with {@code @}, members, and integrations as {@code alert:NAME}
   */
  public record Allowance(
      List<String> verbs, List<String> runbooks, List<String> environments, List<String> who) {
    public Allowance {
      verbs = List.copyOf(verbs);
      runbooks = List.copyOf(runbooks);
      environments = List.copyOf(environments);
      who = List.copyOf(who);
    }
  }

  /**
   * One rule of the policy.
   *
   * @param risks words such as {@code disruptive}; empty for any
   * @param environments empty for any
   * @param approvers groups; {@code @owner} is the group that owns the target
   * @param number of approvals, each by another person of any of these groups
   * @param each one approval of each of the groups is needed instead
   * @param severities of the run's incident; empty for any, and for runs outside incidents
   */
  public record Rule(
      List<String> risks,
      List<String> environments,
      List<String> approvers,
      int number,
      Duration expires,
      Duration validFor,
      boolean each,
      List<String> severities) {

    public Rule {
      risks = List.copyOf(risks);
      environments = List.copyOf(environments);
      approvers = List.copyOf(approvers);
      severities = List.copyOf(severities);
    }

    /** One for runs in and outside incidents. */
    public Rule(
        List<String> risks,
        List<String> environments,
        List<String> approvers,
        int number,
        Duration expires,
        Duration validFor,
        boolean each) {
      this(risks, environments, approvers, number, expires, validFor, each, List.of());
    }
  }

  /**
   * Slack.
   *
   * @param api base URL of the Web API, ending in a slash
   * @param channel id that runs are announced in
   * @param team id of the workspace; users of another are refused
   */
  public record Slack(
      String api,
      String channel,
      String team,
      SecretReference botToken,
      List<SecretReference> signingSecrets,
      Optional<SecretReference> appToken,
      SlackRouting routing) {
    public Slack {
      signingSecrets = List.copyOf(signingSecrets);
    }
  }

  /**
   * Where alerts come in.
   *
   * @param source such as {@code alertmanager}
   * @param tokens of which the sender shows one
   * @param targets clusters and accounts that it may name
   * @param start the most it may start: {@code diagnose} or {@code execute}
   */
  public record Integration(
      String name,
      String source,
      List<SecretReference> tokens,
      List<String> targets,
      String start,
      AlertSettings settings) {
    public Integration {
      tokens = List.copyOf(tokens);
      targets = List.copyOf(targets);
    }
  }

  /** Where a process listens, on the loopback interface unless {@code host} says otherwise. */
  public record Listen(String host, int port, int managementPort) {}
}
