package dev.tasuki.activities.trust;

import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.configuration.TargetLookup;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.binding.ValueForms;
import dev.tasuki.configuration.policy.Verb;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.protocol.policy.Allowances;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Limits the accounts and clusters that a run may call. The starter checked only the run's own
 * target, so another one is allowed only if the requester could have started the runbook there.
 */
public final class ReachableTargets implements Trust.TargetRule {
  private static final String ALERT = "alert:";

  private final TasukiConfiguration configuration;
  private final DrillLimits drills;

  public ReachableTargets(TasukiConfiguration configuration) {
    this.configuration = configuration;
    this.drills = new DrillLimits(configuration);
  }

  /**
   * Checks the target against this worker's configuration, whatever environment the call claims.
   *
   * @param signed the start of the root run, to which {@code runbook} also refers
   * @throws RunbookException {@code TARGET_UNCONFIGURED}, {@code TARGET_NOT_ALLOWED}, {@code
   *     NOT_ALLOWED}
   */
  @Override
  public void check(
      StartRecord signed, String runbook, TargetKind kind, Target target, boolean changes) {
    Function<Target, String> place =
        kind == TargetKind.CLUSTER
            ? one -> one.kind().equals("cluster") ? one.name() : ""
            : Target::account;
    String name = kind == TargetKind.CLUSTER ? target.name() : target.account();
    if (!name.isEmpty()) {
      drills.checkPlace(signed, name);
    }
    if (name.isEmpty() || name.equals(place.apply(signed.target()))) {
      return;
    }
    String environment = environment(kind, name);
    Person requester = signed.accountable();
    if (requester.name().startsWith(ALERT)) {
      checkIntegration(requester.name().substring(ALERT.length()), name, place);
    }
    Allowances allowances = Allowances.of(configuration);
    allowances.checkTarget(requester, name);
    signed.agent().ifPresent(agent -> allowances.checkTarget(new Person(agent, List.of()), name));
    if (!allowances.may(requester, Verb.EXECUTE, runbook, name, environment)) {
      Verb reading = signed.mode() == Mode.DRY_RUN ? Verb.DRY_RUN : Verb.DIAGNOSE;
      allowances.check(requester, changes ? Verb.EXECUTE : reading, runbook, name, environment);
    }
  }

  /**
   * Applies the limits of drills to a change in a system that is not a cluster or an account.
   *
   * @throws RunbookException {@code NOT_ALLOWED}, {@code TARGET_UNCONFIGURED}
   */
  @Override
  public void checkSystem(
      StartRecord signed, String action, Target target, Map<String, Object> input) {
    drills.checkSystem(signed, action, target, input);
  }

  /**
   * Checks that the requester of a change without approvers still exists. A configuration that
   * lists no members cannot show that one has left.
   *
   * @throws RunbookException {@code NOT_ALLOWED} if that member or client has been removed
   */
  @Override
  public void checkRequester(StartRecord signed) {
    String name = signed.accountable().name();
    Set<String> members = configuration.people().members().keySet();
    boolean gone =
        Allowances.isClient(signed.accountable())
            ? configuration.api().client(name).isEmpty()
            : name.matches(ValueForms.LOWER_CASE_ID)
                && !members.isEmpty()
                && !members.contains(name);
    if (gone) {
      throw new RunbookException(RunbookError.NOT_ALLOWED, Text.of("requester.gone", name));
    }
  }

  private String environment(TargetKind kind, String name) {
    boolean cluster = kind == TargetKind.CLUSTER;
    Optional<String> known =
        cluster
            ? Optional.ofNullable(configuration.clusters().get(name))
                .map(ClusterSettings::environment)
            : Optional.ofNullable(configuration.accounts().get(name)).map(Account::environment);
    return known.orElseThrow(() ->
        new RunbookException(
            RunbookError.TARGET_UNCONFIGURED,
            cluster ? Text.of("cluster.unknown", name) : Text.of("account.unknown", name)));
  }

  private void checkIntegration(String integration, String name, Function<Target, String> place) {
    TargetLookup places = new TargetLookup(configuration);
    if (Stream.ofNullable(configuration.alerts().get(integration))
        .flatMap(known -> known.targets().stream())
        .flatMap(target -> places.find(target).stream())
        .noneMatch(target -> place.apply(target).equals(name))) {
      throw new RunbookException(
          RunbookError.TARGET_NOT_ALLOWED,
          Text.of("integration.target-not-allowed", integration, name, integration));
    }
  }
}
