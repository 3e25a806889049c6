package dev.tasuki.cli.local;

import dev.tasuki.catalogue.Permission;
import dev.tasuki.catalogue.TargetKind;
import dev.tasuki.cli.CliException;
import dev.tasuki.cli.ExitCode;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.local.AwsCaller;
import dev.tasuki.configuration.local.LocalRun;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.targets.Account;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.runner.RunnerCalls;
import dev.tasuki.runs.terminal.TerminalText;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Chooses the cluster and the account of a new run, from the user's own settings. */
record TargetChoice(RunFileCommand command, TasukiConfiguration team, Optional<String> settings) {

  PinnedTarget of(CheckedRunbook runbook) throws IOException, InterruptedException {
    TargetKind kind = runbook.definition().target();
    TargetOptions options = command.where;
    if (kind == TargetKind.NONE && (options.target.isPresent() || options.context.isPresent())) {
      throw command.wrongUsage("local.target.none", runbook.definition().id());
    }
    if (kind == TargetKind.ACCOUNT && options.context.isPresent()) {
      throw command.wrongUsage("local.target.account", runbook.definition().id());
    }
    SortedMap<String, PinnedTarget.Cluster> clusters = new TreeMap<>();
    Optional<PinnedTarget.Cluster> own = Optional.empty();
    Optional<EksCluster> eks = Optional.empty();
    if (kind == TargetKind.CLUSTER || !team.clusters().isEmpty()) {
      UserClusters user = new UserClusters(command);
      team.clusters()
          .values()
          .forEach(one -> user.matching(one).ifPresent(it -> clusters.put(it.name(), it)));
      own = kind == TargetKind.CLUSTER ? Optional.of(user.chosen(team.clusters())) : own;
      own.ifPresent(it -> clusters.put(it.name(), it));
      eks = own.flatMap(user::again).flatMap(EksCluster::of);
    }
    Optional<ClusterSettings> cluster = own.map(it -> team.clusters().get(it.name()));
    Optional<Account> declared =
        kind == TargetKind.ACCOUNT
            ? options.target.map(this::declaredAccount)
            : cluster.map(it -> team.accounts().get(it.account()));
    SortedMap<String, String> variables =
        UserAws.variables(
            options,
            eks.map(EksCluster::region)
                .or(() -> cluster.map(ClusterSettings::region).filter(it -> !it.isEmpty()))
                .or(() -> declared.map(it -> it.regions().getFirst())),
            command.terminal());
    Optional<String> expected =
        eks.flatMap(EksCluster::account).or(() -> declared.map(Account::id));
    boolean required =
        kind == TargetKind.ACCOUNT || options.profile.isPresent() || expected.isPresent();
    Optional<LocalRun.AwsAccount> account =
        kind == TargetKind.ACCOUNT || usesAws(runbook)
            ? account(variables, declared, expected, required)
            : accountOfScripts(LocalScripts.of(runbook, team), variables);
    return new PinnedTarget(
        kind == TargetKind.ACCOUNT
            ? account.map(LocalRun.AwsAccount::name)
            : own.map(PinnedTarget.Cluster::name),
        List.copyOf(clusters.values()),
        account,
        variables,
        options.profile.isPresent());
  }

  private Account declaredAccount(String name) {
    return Optional.ofNullable(team.accounts().get(name))
        .orElseThrow(() -> command.wrongUsage("local.target.no-account", TerminalText.line(name)));
  }

  private boolean usesAws(CheckedRunbook runbook) {
    return runbook.calls().stream()
            .flatMap(call -> call.permissions().stream())
            .anyMatch(Permission.Iam.class::isInstance)
        || RunnerCalls.of(runbook.pin()).stream()
            .flatMap(call -> Stream.ofNullable(team.runners().get(call.runner())))
            .anyMatch(Runner::needsAccount);
  }

  /**
   * Asks AWS.
   *
   * @param required false for a cluster that may not be on AWS, whose runbook can do without
   */
  private Optional<LocalRun.AwsAccount> account(
      Map<String, String> variables,
      Optional<Account> declared,
      Optional<String> expected,
      boolean required)
      throws IOException, InterruptedException {
    AwsCaller caller;
    try {
      caller = UserAws.caller(command, variables, command.where.profile.isPresent(), settings);
    } catch (CliException e) {
      if (required) {
        throw e;
      }
      command
          .terminal()
          .complain(command.text("local.aws.without", String.valueOf(e.getMessage())));
      return Optional.empty();
    }
    if (expected.isPresent() && !expected.get().equals(caller.account())) {
      throw new CliException(
          ExitCode.NO,
          command.text("local.aws.other", TerminalText.line(caller.arn()), expected.get()));
    }
    return Optional.of(pinned(caller, declared));
  }

  /** A script may log in by itself, or use another account than that of its cluster. */
  private Optional<LocalRun.AwsAccount> accountOfScripts(
      LocalScripts scripts, Map<String, String> variables)
      throws IOException, InterruptedException {
    boolean namedProfile = command.where.profile.isPresent();
    if (!scripts.mentionAws() && !(scripts.exist() && namedProfile)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          pinned(UserAws.caller(command, variables, namedProfile, settings), Optional.empty()));
    } catch (CliException e) {
      command
          .terminal()
          .complain(command.text("local.aws.unpinned", String.valueOf(e.getMessage())));
      return Optional.empty();
    }
  }

  private LocalRun.AwsAccount pinned(AwsCaller caller, Optional<Account> declared) {
    String name =
        declared
            .or(() ->
                team.accounts().values().stream()
                    .filter(it -> it.id().equals(caller.account()))
                    .findFirst())
            .map(Account::name)
            .orElse("aws-" + caller.account());
    return new LocalRun.AwsAccount(
        name, caller.account(), caller.region(), command.terminal().variable("AWS_ENDPOINT_URL"));
  }
}
