package dev.tasuki.protocol.standing;

import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.keys.HistorySettings;
import dev.tasuki.configuration.plugin.OwnActions;
import dev.tasuki.configuration.policy.StandingRule;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.protocol.approval.GatePolicy;
import dev.tasuki.protocol.approval.GateRequest;
import dev.tasuki.protocol.binding.ConfiguredDestinations;
import dev.tasuki.protocol.policy.CurrentApprovers;
import dev.tasuki.protocol.policy.GatePolicies;
import dev.tasuki.runs.binding.BoundPart;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.standing.StandingTerms;
import dev.tasuki.runs.start.Target;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reads the settings at each call, because most of them are reloaded. */
public record ConfiguredStanding(TasukiConfiguration configuration) implements StandingSettings {
  @Override
  public Optional<StandingRule> rule(String runbook, String target) {
    return configuration.policy().standingRule(runbook, target);
  }

  @Override
  public Optional<Instant> protectedFrom() {
    return configuration
        .journal()
        .flatMap(_ -> configuration.keys().history())
        .flatMap(HistorySettings::requiredFrom);
  }

  @Override
  public GatePolicy policy(String runbook, String target, StandingTerms.GateKind gate) {
    return new GatePolicies(configuration)
        .of(new GateRequest(runbook, runbook, gate.risk(), target(target), gate.approvers()));
  }

  /** A target that is gone counts as production without an owner. */
  public Target target(String name) {
    return new TargetLookup(configuration).find(name).orElse(Target.none());
  }

  /** A user group of Slack does not count, since nobody would notice that a grantor has left it. */
  @Override
  public Optional<Person> grantor(Person signed, Instant at, StandingTerms terms) {
    List<String> listed = configuration.people().groupsOf(signed.name(), at);
    Person member =
        new Person(signed.name(), signed.groups().stream().filter(listed::contains).toList());
    return new CurrentApprovers(configuration)
        .of(member, at, terms.runbook(), target(terms.target()));
  }

  /**
   * Grants keep the digests of these texts, so a change of their form voids every standing
   * approval.
   */
  @Override
  public Optional<String> binding(String name) {
    String own = name.substring(name.indexOf(' ') + 1);
    if (name.startsWith("runner ")) {
      return Optional.ofNullable(configuration.runners().get(own)).map(RunnerBinding::of);
    }
    if (name.startsWith("access ")) {
      return Optional.ofNullable(configuration.clusters().get(own))
          .map(it -> access(it.change().orElse(it.access())));
    }
    if (name.startsWith("action ")) {
      OwnActions actions = configuration.ownActions();
      return actions.all().stream()
          .filter(it -> it.name().equals(own))
          .findFirst()
          .map(it ->
              it.implementation()
                  + actions
                      .settings(it.plugin())
                      .digest()
                      .map(digest -> ", settings " + digest)
                      .orElse(""));
    }
    return new TargetLookup(configuration)
        .find(own)
        .map(it -> String.join(", ", it.kind(), it.account(), it.region(), it.environment()));
  }

  private static String access(ClusterAccess access) {
    return access
        .endpoint()
        .orElseGet(() ->
            switch (access.login()) {
              case ClusterAccess.Login.Kubeconfig it -> "context " + it.context().orElse("-");
              case ClusterAccess.Login.InCluster _ -> "in-cluster";
              case ClusterAccess.Login.Eks it -> "EKS " + it.cluster() + ", " + it.region();
            });
  }

  @Override
  public Optional<String> valueOf(BoundPart part) {
    return new ConfiguredDestinations(configuration, _ -> Optional.empty()).valueOf(part);
  }
}
