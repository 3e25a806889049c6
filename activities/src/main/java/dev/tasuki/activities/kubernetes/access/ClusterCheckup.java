package dev.tasuki.activities.kubernetes.access;

import dev.tasuki.activities.dispatch.NetworkFailures;
import dev.tasuki.activities.dispatch.TargetFailure;
import dev.tasuki.activities.kubernetes.access.NeededRights.Right;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.configuration.targets.ClusterAccess.Login;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.protocol.policy.RoleSource;
import dev.tasuki.runbook.runner.RunnerRoles;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.values.problem.ErrorText;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Checks that a cluster's identities have the permissions that runbooks need, and are not
 * overprivileged. It only queries the API server, and changes nothing.
 */
public final class ClusterCheckup implements Checkup {
  private static final int NAMED = 3;

  private final ClusterSettings cluster;
  private final KubernetesClients clients;
  private final Optional<Supplier<SortedMap<String, ClusterRoles>>> roles;
  private final RoleSource source;
  private final Locale language;

  /**
   * Creates the full check of a cluster.
   *
   * @param roles the permissions that each runbook needs, by runbook id
   */
  public ClusterCheckup(
      ClusterSettings cluster,
      KubernetesClients clients,
      Supplier<SortedMap<String, ClusterRoles>> roles,
      RoleSource source,
      Locale language) {
    this(cluster, clients, Optional.of(roles), source, language);
  }

  private ClusterCheckup(
      ClusterSettings cluster,
      KubernetesClients clients,
      Optional<Supplier<SortedMap<String, ClusterRoles>>> roles,
      RoleSource source,
      Locale language) {
    this.source = source;
    this.cluster = cluster;
    this.clients = clients;
    this.roles = roles;
    this.language = language;
  }

  /**
   * Checks only that the read identity can reach the cluster. It sends one request, so it can run
   * often.
   */
  public static ClusterCheckup brief(
      ClusterSettings cluster, KubernetesClients clients, Locale language) {
    return new ClusterCheckup(cluster, clients, Optional.empty(), RoleSource.OPERATOR, language);
  }

  @Override
  public String part() {
    return "clusters." + cluster.name();
  }

  @Override
  public List<Diagnosis> look() {
    KubernetesClient reads;
    try {
      reads = clients.of(cluster.name(), Identity.READ);
    } catch (RunbookException e) {
      if (e.error() != RunbookError.TARGET_UNCONFIGURED
          || !(cluster.access().login() instanceof Login.Kubeconfig)) {
        throw e;
      }
      // A part of its own, so that a metric can tell it from a cluster that does not answer.
      String why = ErrorText.of(e, language);
      return List.of(new Diagnosis(part() + ".kubeconfig", unseen(), why, Optional.empty()));
    }
    String address = reads.getMasterUrl().toString();
    try {
      if (roles.isEmpty()) {
        String user = user(new SelfReview(reads));
        return List.of(Diagnosis.good(part(), Text.of("checkup.cluster.reads", user).in(language)));
      }
      List<Diagnosis> found = new ArrayList<>(as(Identity.READ, roles.get()));
      if (cluster.change().isPresent()) {
        found.addAll(as(Identity.CHANGE, roles.get()));
      } else {
        found.add(
            Diagnosis.leftOut(
                part() + ".change", Text.of("checkup.cluster.change.none").in(language)));
      }
      return List.copyOf(found);
    } catch (KubernetesClientException e) {
      return List.of(unreached(address, e));
    }
  }

  /**
   * Lists the required permissions that the identities lack, or why they could not be checked.
   *
   * @throws RunbookException {@code TARGET_TRANSIENT} on a timeout, which leaves the permissions
   *     unknown
   */
  public List<String> lacking(ClusterRoles needed, List<RunnerRoles> ofRunners) {
    List<String> found = new ArrayList<>();
    for (Identity identity :
        cluster.change().isPresent()
            ? List.of(Identity.READ, Identity.CHANGE)
            : List.of(Identity.READ)) {
      KubernetesClient client = clients.of(cluster.name(), identity);
      SelfReview self = new SelfReview(client);
      SortedSet<Right> rights = NeededRights.of(new TreeMap<>(Map.of("", needed)), identity).all();
      ofRunners.forEach(one -> rights.addAll(NeededRights.ofRunners(one, identity)));
      try {
        rights.removeAll(self.held(rights));
        if (!rights.isEmpty()) {
          found.add(
              Text.of(
                      "checkup.cluster.rights.lacking",
                      user(self),
                      rights.stream().map(Right::toString).collect(Collectors.joining(", ")))
                  .in(language));
        }
      } catch (KubernetesClientException e) {
        Diagnosis failed = unreached(client.getMasterUrl().toString(), e);
        if (failed.timedOut()) {
          throw new RunbookException(RunbookError.TARGET_TRANSIENT, Text.literal(failed.text()), e);
        }
        return List.of(failed.text());
      }
    }
    return List.copyOf(found);
  }

  /** Whether an identity may list the pods of all namespaces. */
  public static boolean seesPods(KubernetesClient client) {
    return !new SelfReview(client)
        .held(new TreeSet<>(List.of(new Right("list", "", "pods"))))
        .isEmpty();
  }

  private String user(SelfReview self) {
    return self.user().orElseGet(() -> Text.of("checkup.cluster.user.unknown").in(language));
  }

  private List<Diagnosis> as(Identity identity, Supplier<SortedMap<String, ClusterRoles>> wanted) {
    String part = identity == Identity.READ ? part() : part() + ".change";
    KubernetesClient client = clients.of(cluster.name(), identity);
    SelfReview self = new SelfReview(client);
    String user = user(self);
    List<Diagnosis> found = new ArrayList<>();
    String does =
        Text.of(
                identity == Identity.READ ? "checkup.cluster.reads" : "checkup.cluster.changes",
                user)
            .in(language);
    found.add(enough(part, does, NeededRights.of(wanted.get(), identity), self, identity));
    List<String> tooMuch = Escalation.held(client);
    if (!tooMuch.isEmpty() && source == RoleSource.ALLOW && identity == Identity.READ) {
      found.add(Diagnosis.good(part, Text.of("checkup.cluster.administrator").in(language)));
    } else if (!tooMuch.isEmpty()) {
      found.add(
          Diagnosis.degraded(
              part,
              Text.of("checkup.cluster.strong", user, String.join(", ", tooMuch)).in(language),
              Text.of("checkup.cluster.strong.fix").in(language)));
    }
    return found;
  }

  private Diagnosis enough(
      String part, String does, NeededRights needed, SelfReview self, Identity identity) {
    Set<Right> held = new HashSet<>(self.held(needed.all()));
    Map<String, Right> lacking = needed.lacking(held::contains);
    int all = needed.byRunbook().size();
    if (lacking.isEmpty()) {
      Text enough =
          source.grantsByRunbook()
              ? Text.of("checkup.cluster.rights.allowed")
              : Text.of("checkup.cluster.rights.all");
      return Diagnosis.good(part, does + enough.in(language));
    }
    String examples =
        lacking.entrySet().stream()
            .limit(NAMED)
            .map(one ->
                Text.of("checkup.cluster.rights.example", one.getKey(), one.getValue())
                    .in(language))
            .collect(Collectors.joining(", "));
    return Diagnosis.degraded(
        part,
        does + Text.of("checkup.cluster.rights.some", lacking.size(), all, examples).in(language),
        howToGrant(identity).in(language));
  }

  private Text howToGrant(Identity identity) {
    return switch (source) {
      case TRIAL -> Text.of("checkup.cluster.rights.fix.trial");
      case CHART -> Text.of("checkup.cluster.rights.fix.chart");
      case ALLOW ->
          identity == Identity.READ
              ? Text.of("checkup.cluster.rights.fix.add")
              : Text.of("checkup.cluster.rights.fix.allow", cluster.name());
      case OPERATOR -> Text.of("checkup.cluster.rights.fix");
    };
  }

  private Diagnosis unreached(String address, KubernetesClientException e) {
    if (CauseText.isTimeout(e)) {
      return Diagnosis.degraded(
              part(),
              Text.of("checkup.cluster.timed-out", address).in(language),
              Text.of("checkup.cluster.timed-out.fix").in(language))
          .afterTimeout();
    }
    String why =
        new KubernetesFailures()
            .read(e)
            .or(() -> new NetworkFailures().read(e))
            .map(TargetFailure::text)
            .orElseGet(() -> CauseText.of(e))
            .in(language);
    return Diagnosis.degraded(
        part(),
        Text.of("checkup.cluster.unreached", address, why).in(language),
        Text.of("checkup.cluster.unreached.fix", cluster.name()).in(language));
  }
}
