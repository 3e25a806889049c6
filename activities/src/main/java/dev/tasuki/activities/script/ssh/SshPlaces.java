package dev.tasuki.activities.script.ssh;

import com.google.common.base.Suppliers;
import dev.tasuki.activities.aws.call.AwsCalls;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.script.PlaceDescription;
import dev.tasuki.activities.script.ScriptPlace;
import dev.tasuki.activities.script.host.TaggedInstances;
import dev.tasuki.activities.script.shell.ShellLimits;
import dev.tasuki.activities.script.shell.ShellPlace;
import dev.tasuki.configuration.runner.RunnerGrant;
import dev.tasuki.configuration.runner.RunnerIdentity;
import dev.tasuki.configuration.runner.SshRunner;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.sshd.common.SshConstants;

/** Opens the host that a step may use as a place for scripts. */
public final class SshPlaces {
  private final SshShells shells;
  private final AwsCalls aws;

  public SshPlaces(SshShells shells, AwsCalls aws) {
    this.shells = shells;
    this.aws = aws;
  }

  public ScriptPlace open(SshRunner runner, RunnerGrant grant, Attempt attempt) {
    Supplier<SshEndpoint> host = Suppliers.memoize(() -> find(runner, grant, attempt));
    return new ShellPlace(
        shells.open(runner, grant.identity(), host),
        () -> describe(runner, grant.identity(), host.get()),
        runner.stateDirectory(),
        ShellLimits.DEFAULT,
        runner.charset());
  }

  private SshEndpoint find(SshRunner runner, RunnerGrant grant, Attempt attempt) {
    String name = grant.host().orElseThrow();
    Optional<SshRunner.Host> listed = runner.host(name);
    if (listed.isPresent()) {
      return SshEndpoint.of(listed.get());
    }
    TaggedInstances instances =
        new TaggedInstances(aws, attempt, grant.runner().name(), runner.ec2Tags());
    return SshEndpoint.of(instances.require(name), runner.port());
  }

  private static PlaceDescription describe(
      SshRunner runner, RunnerIdentity identity, SshEndpoint host) {
    return new PlaceDescription(
        shown(host),
        identity.login().orElseThrow().user()
            + identity.runAs().map(user -> " (sudo " + user + ")").orElse(""),
        runner
            .jump()
            .map(jump -> Map.of("jump", shown(SshEndpoint.of(jump.host()))))
            .orElse(Map.of()));
  }

  /** Another port may be another machine, so approvers see an unusual one. */
  private static String shown(SshEndpoint host) {
    String port = ":" + host.port();
    return host.port() == SshConstants.DEFAULT_PORT || host.name().endsWith(port)
        ? host.name()
        : host.name() + port;
  }
}
