package dev.tasuki.worker.doctor;

import dev.tasuki.activities.script.shell.RemoteShell;
import dev.tasuki.activities.script.ssh.SshEndpoint;
import dev.tasuki.activities.script.ssh.SshShells;
import dev.tasuki.configuration.runner.Runner;
import dev.tasuki.configuration.runner.RunnerIdentity;
import dev.tasuki.configuration.runner.SshRunner;
import dev.tasuki.protocol.doctor.Checkup;
import dev.tasuki.protocol.doctor.Diagnosis;
import dev.tasuki.values.message.Text;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Checks an identity's key files, and opens a shell on the first listed host as a script would. */
record SshLoginCheckup(
    String runner, SshRunner ssh, RunnerIdentity identity, SshShells shells, Locale language)
    implements Checkup {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  @Override
  public String part() {
    return Runner.KEY + "." + runner + ".identities." + identity.name();
  }

  @Override
  public List<Diagnosis> look() {
    shells.checkFiles(ssh, identity);
    if (ssh.hosts().isEmpty()) {
      return List.of(Diagnosis.leftOut(part(), Text.of("runner.doctor.keys-only").in(language)));
    }
    SshRunner.Host first = ssh.hosts().getFirst();
    try (RemoteShell shell = shells.open(ssh, identity, () -> SshEndpoint.of(first))) {
      var _ = shell.run("exit\n".getBytes(StandardCharsets.UTF_8), TIMEOUT, () -> {});
    }
    return List.of(
        Diagnosis.good(
            part(),
            Text.of("runner.doctor.login", first.name(), identity.principal()).in(language)));
  }
}
