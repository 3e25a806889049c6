package dev.tasuki.worker;

import dev.tasuki.activities.aws.AccountCheckup;
import dev.tasuki.activities.aws.ConfiguredAccounts;
import dev.tasuki.activities.dispatch.EngineActivity;
import dev.tasuki.activities.kubernetes.access.ClusterCheckup;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.catalogue.Catalogue;
import dev.tasuki.catalogue.permission.ClusterRoles;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.protocol.activity.TargetRequest;
import dev.tasuki.protocol.approval.RightsRequest;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.runbook.iam.LeastRights;
import dev.tasuki.runbook.input.UnknownActions;
import dev.tasuki.runbook.pinned.ActionFacts;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runbook.runner.RunnerCalls;
import dev.tasuki.runbook.runner.RunnerRoles;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.stream.Stream;

/**
 * Asks a cluster and IAM, as {@code tasuki doctor} does, what one runbook may not do. Changes
 * nothing. A time-out fails the activity, so that Temporal tries it again.
 */
record LackingRights(
    TasukiConfiguration configuration, ConfiguredClusters clusters, ConfiguredAccounts accounts)
    implements EngineActivity<RightsRequest.Sent, RightsRequest.Lacking> {
  @Override
  public String name() {
    return RightsRequest.ACTIVITY;
  }

  @Override
  public Class<RightsRequest.Sent> input() {
    return RightsRequest.Sent.class;
  }

  @Override
  public RightsRequest.Lacking run(RightsRequest.Sent sent) {
    RightsRequest request = configuration.keys().verifier().verify(sent.signed());
    Target target = request.target();
    var _ = new StepTargets(configuration).run(new TargetRequest(target.name()));
    Catalogue catalogue = configuration.catalogue();
    List<String> unknown =
        request.runbook().actions().values().stream()
            .map(ActionFacts::name)
            .filter(action -> catalogue.find(action).isEmpty())
            .map(action ->
                "worker: "
                    + UnknownActions.explained(action, catalogue).in(configuration.language()))
            .toList();
    if (!unknown.isEmpty()) {
      return new RightsRequest.Lacking(unknown);
    }

    List<Runner> runners = RunnerCalls.runnersOf(request.runbook(), configuration.runners());
    return new RightsRequest.Lacking(
        Stream.of(
                inManagement(target, request.roles().ofManagement()),
                Stream.ofNullable(configuration.clusters().get(target.name()))
                    .filter(_ -> target.kind().equals("cluster"))
                    .flatMap(cluster ->
                        ClusterCheckup.brief(cluster, clusters, configuration.language())
                            .lacking(request.roles(), RunnerRoles.of(runners, cluster.name()))
                            .stream()),
                Stream.ofNullable(configuration.accounts().get(target.account()))
                    .flatMap(account -> inAccount(account, request.runbook())))
            .flatMap(lines -> lines)
            .toList());
  }

  private Stream<String> inManagement(Target target, ClusterRoles roles) {
    return clusters
        .argoCd(target.name())
        .management()
        .filter(_ -> !roles.read().isEmpty())
        .map(management -> configuration.clusters().get(management))
        .stream()
        .flatMap(management ->
            ClusterCheckup.brief(management, clusters, configuration.language())
                .lacking(roles, List.of())
                .stream()
                .map(line -> "clusters." + management.name() + ": " + line));
  }

  private Stream<String> inAccount(Account account, PinnedRunbook runbook) {
    LeastRights rights = new LeastRights(configuration, account, List.of(runbook));
    if (rights.read().runbooks().isEmpty() && rights.change().runbooks().isEmpty()) {
      return Stream.empty();
    }
    List<Diagnosis> checked =
        new AccountCheckup(account, accounts, () -> rights, configuration.language()).look();
    for (Diagnosis one : checked) {
      if (one.timedOut()) {
        throw new RunbookException(
            RunbookError.TARGET_TRANSIENT, Text.literal(one.part() + ": " + one.text()));
      }
    }
    return checked.stream()
        .filter(found ->
            found.wrong()
                || (found.condition() == Diagnosis.Condition.LEFT_OUT
                    && found.part().endsWith(".read")))
        .map(found -> found.part() + ": " + found.text());
  }
}
