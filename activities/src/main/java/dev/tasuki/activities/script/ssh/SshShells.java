package dev.tasuki.activities.script.ssh;

import com.google.common.base.Suppliers;
import dev.tasuki.activities.outbound.AddressGuard;
import dev.tasuki.activities.script.shell.RemoteShell;
import dev.tasuki.configuration.runner.RunnerIdentity;
import dev.tasuki.configuration.runner.SshRunner;
import dev.tasuki.configuration.secret.SecretReference;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Opens shells on the hosts of SSH runners. A process needs one, which keeps the connections. The
 * library is loaded when the first is made.
 */
public final class SshShells implements AutoCloseable {
  private final AddressGuard guard;
  private final Function<SecretReference, String> secrets;
  private final Supplier<MachineAccount> worker;
  private final KnownHosts knownHosts = new KnownHosts();
  private final IdleSessions idle = new IdleSessions();
  private Optional<SshConnector> connector = Optional.empty();

  public SshShells(AddressGuard guard, Function<SecretReference, String> secrets) {
    this(guard, secrets, Suppliers.memoize(MachineAccount::ofThisProcess));
  }

  SshShells(
      AddressGuard guard,
      Function<SecretReference, String> secrets,
      Supplier<MachineAccount> worker) {
    this.guard = guard;
    this.secrets = secrets;
    this.worker = worker;
  }

  /** Returns a shell that finds its host, and reads the keys, each time that it runs a program. */
  public RemoteShell open(SshRunner runner, RunnerIdentity identity, Supplier<SshEndpoint> host) {
    return (program, timeout, beforeSending) -> {
      SshRoute route = route(runner, identity.login().orElseThrow(), host.get());
      return new SshShell(connector(), idle, worker.get(), route, identity.runAs())
          .run(program, timeout, beforeSending);
    };
  }

  /**
   * Throws if a key or certificate is unusable, or the known hosts lack a listed host or the jump
   * host. It connects nowhere.
   */
  public void checkFiles(SshRunner runner, RunnerIdentity identity) {
    Stream.concat(identity.login().stream(), runner.jump().flatMap(SshRunner.Jump::login).stream())
        .map(login -> LoginKey.read(login, secrets))
        .forEach(key -> key.certified(key.decode()));
    List<KnownHostLine> lines =
        HostKeys.lines(runner.knownHosts(), SshFiles.read(runner.knownHosts()));
    Stream.concat(runner.jump().map(SshRunner.Jump::host).stream(), runner.hosts().stream())
        .forEach(host -> HostKeys.find(lines, runner.knownHosts(), SshEndpoint.of(host)));
  }

  private SshRoute route(SshRunner runner, SshRunner.Login login, SshEndpoint host) {
    Optional<SshRoute> jump =
        runner
            .jump()
            .map(through ->
                hop(
                    runner,
                    through.login().orElse(login),
                    SshEndpoint.of(through.host()),
                    Optional.empty()));
    return hop(runner, login, host, jump);
  }

  private SshRoute hop(
      SshRunner runner, SshRunner.Login login, SshEndpoint host, Optional<SshRoute> jump) {
    return new SshRoute(
        knownHosts.find(runner.knownHosts(), host), LoginKey.read(login, secrets), jump);
  }

  private synchronized SshConnector connector() {
    if (connector.isEmpty()) {
      connector = Optional.of(new SshConnector(guard));
    }
    return connector.get();
  }

  @Override
  public synchronized void close() {
    connector.ifPresent(SshConnector::close);
  }
}
