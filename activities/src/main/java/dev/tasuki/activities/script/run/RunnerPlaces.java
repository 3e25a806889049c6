package dev.tasuki.activities.script.run;

import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.kubernetes.access.KubernetesClients;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.script.ScriptPlace;
import dev.tasuki.activities.script.kubernetes.PodPlace;
import dev.tasuki.activities.script.local.LocalPlaces;
import dev.tasuki.activities.script.local.UserSshPlaces;
import dev.tasuki.activities.script.ssh.SshPlaces;
import dev.tasuki.activities.script.ssh.SshShells;
import dev.tasuki.activities.script.ssm.SsmPlace;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptInput;
import dev.tasuki.configuration.runner.JobRunner;
import dev.tasuki.configuration.runner.LocalRunner;
import dev.tasuki.configuration.runner.PodRunner;
import dev.tasuki.configuration.runner.RunnerGrant;
import dev.tasuki.configuration.runner.SshRunner;
import dev.tasuki.configuration.runner.SsmRunner;
import dev.tasuki.configuration.runner.UserSshRunner;
import dev.tasuki.configuration.secret.Secrets;

/** Opens the place that a runner declares. */
public final class RunnerPlaces implements ScriptPlaces {
  private final KubernetesClients clusters;
  private final AwsCalls aws;
  private final SshPlaces hosts;
  private final LocalPlaces machine;
  private final UserSshPlaces userHosts = new UserSshPlaces(System.getenv());

  public RunnerPlaces(
      KubernetesClients clusters,
      AwsCalls aws,
      Systems systems,
      Secrets secrets,
      LocalPlaces machine) {
    this.clusters = clusters;
    this.aws = aws;
    this.hosts = new SshPlaces(new SshShells(systems.guard(), secrets::find), aws);
    this.machine = machine;
  }

  @Override
  public ScriptPlace open(RunnerGrant grant, ScriptInput input, Attempt attempt) {
    return switch (grant.runner().place()) {
      case JobRunner runner -> PodPlace.inJob(clusters, runner, grant, attempt);
      case PodRunner runner -> PodPlace.inWorkload(clusters, runner, grant, input.pod(), attempt);
      case LocalRunner runner -> machine.open(runner, attempt.call().target());
      case UserSshRunner runner ->
          userHosts.open(
              runner,
              grant.host().orElseThrow(),
              attempt
                  .call()
                  .approvedFacts()
                  .filter(it -> it.containsKey(RunScript.DETAILS))
                  .isPresent());
      case SsmRunner runner -> new SsmPlace(aws, attempt, grant, runner);
      case SshRunner runner -> hosts.open(runner, grant, attempt);
    };
  }
}
