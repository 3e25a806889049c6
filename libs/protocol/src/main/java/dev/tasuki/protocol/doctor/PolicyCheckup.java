package dev.tasuki.protocol.doctor;

import dev.tasuki.catalogue.Risk;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.policy.Allowance;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.protocol.policy.AllowAdvice;
import dev.tasuki.protocol.policy.RoleSource;
import dev.tasuki.protocol.policy.WorkloadFixes;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.message.Text;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Whether the policy has a rule for each environment that a cluster or an account is of. */
public final class PolicyCheckup implements Checkup {
  private static final String GATES = "policy.gates";
  private static final String MAY = "policy.may";

  private final TasukiConfiguration configuration;
  private final Locale language;

  public PolicyCheckup(TasukiConfiguration configuration, Locale language) {
    this.configuration = configuration;
    this.language = language;
  }

  @Override
  public String part() {
    return "policy";
  }

  @Override
  public List<Diagnosis> look() {
    List<String> environments =
        Stream.concat(
                configuration.clusters().values().stream().map(ClusterSettings::environment),
                configuration.accounts().values().stream().map(Account::environment))
            .distinct()
            .sorted()
            .toList();
    if (environments.isEmpty() && changesWithoutTarget()) {
      environments = List.of(Target.none().environment());
    }
    if (environments.isEmpty()) {
      return List.of(Diagnosis.leftOut(part(), Text.of("checkup.policy.nowhere").in(language)));
    }
    List<Diagnosis> found = new ArrayList<>();
    for (String environment : environments) {
      List<String> ungated = ungated(environment);
      if (!ungated.isEmpty()) {
        found.add(
            Diagnosis.degraded(
                GATES,
                Text.of("checkup.policy.gates", environment, String.join(", ", ungated))
                    .in(language),
                Text.of("checkup.policy.gates.fix", environment).in(language)));
      }
      if (!executable(environment)) {
        found.add(nobodyExecutes(environment));
      }
    }
    return found.isEmpty()
        ? List.of(
            Diagnosis.good(
                part(),
                Text.of("checkup.policy.good", String.join(", ", environments)).in(language)))
        : found;
  }

  /** Runbooks without a target can still change hosts, and a team's own systems. */
  private boolean changesWithoutTarget() {
    return !configuration.runners().isEmpty()
        || !configuration.systems().requests().isEmpty()
        || !configuration.ownActions().all().isEmpty();
  }

  /** The trial and {@code tasuki init} begin read-only, which is no problem. */
  private Diagnosis nobodyExecutes(String environment) {
    List<ClusterSettings> clusters =
        configuration.clusters().values().stream()
            .filter(one -> one.environment().equals(environment))
            .toList();
    if (!clusters.isEmpty()
        && clusters.stream().allMatch(this::awaitsAllowing)
        && configuration.accounts().values().stream()
            .noneMatch(one -> one.environment().equals(environment) && one.changeable())) {
      ClusterSettings first = clusters.getFirst();
      Optional<Text> advice =
          new AllowAdvice(configuration)
              .of(
                  List.of(first.owner()),
                  WorkloadFixes.RUNBOOKS.getFirst(),
                  first.name(),
                  how -> Text.of("checkup.policy.read-only", environment, how));
      if (advice.isPresent()) {
        return Diagnosis.good(MAY, advice.get().in(language));
      }
    }
    return Diagnosis.degraded(
        MAY,
        Text.of("checkup.policy.may", environment).in(language),
        Text.of("checkup.policy.may.fix", environment).in(language));
  }

  private boolean awaitsAllowing(ClusterSettings cluster) {
    return cluster.change().isEmpty() && RoleSource.of(configuration, cluster).grantsByRunbook();
  }

  /**
   * The risks that nobody could approve in this environment outside an incident, since no gate rule
   * matches.
   */
  private List<String> ungated(String environment) {
    return Arrays.stream(Risk.values())
        .filter(Risk::changes)
        .map(Risk::word)
        .filter(risk ->
            configuration.policy().gates().stream()
                .filter(rule -> rule.severities().isEmpty())
                .noneMatch(
                    rule -> fits(rule.risks(), risk) && fits(rule.environments(), environment)))
        .toList();
  }

  private boolean executable(String environment) {
    return configuration.policy().may().stream()
        .filter(rule -> rule.verbs().contains(Verb.EXECUTE.word()))
        .filter(rule ->
            rule.targets().isEmpty()
                || new TargetLookup(configuration)
                    .all().stream()
                        .anyMatch(target ->
                            target.environment().equals(environment)
                                && rule.targets().contains(target.name())))
        .map(Allowance::environments)
        .anyMatch(named -> fits(named, environment));
  }

  private static boolean fits(List<String> named, String one) {
    return named.isEmpty() || named.contains(one);
  }
}
