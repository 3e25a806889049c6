package dev.tasuki.e2e.stacks;

import dev.tasuki.e2e.Recovery;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.harness.TestTools;
import dev.tasuki.harness.ssh.SshHost;
import dev.tasuki.harness.ssh.SshHosts;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * A sandbox whose runner {@code infra} is a real OpenSSH server with OpenTofu and ansible-core. The
 * user {@code look} previews, and {@code deploy} makes the changes.
 */
final class StackHost implements AutoCloseable {
  static final Path RESOURCES = TestingTasuki.home().resolve("tests/e2e/src/test/resources/stacks");

  /** A secret of the runner. */
  static final String PASSWORD = "plum-wine-4711-at-dusk";

  /** A value that only the stack and the playbook know to be sensitive. */
  static final String KEY = "green-tea-0815-at-dawn";

  private final SshHosts hosts;
  final SshHost host;
  final Sandbox sandbox;
  final Recovery runs;
  final Path runbooks;

  StackHost(Path folder) throws IOException {
    hosts = new SshHosts(folder.resolve("hosts"));
    host = hosts.start("infra", "MaxStartups 100");
    sandbox = TestingTasuki.prepare(folder.resolve("sandbox"));
    runs = Recovery.watching(sandbox);
    runbooks = folder.resolve("runbooks");
  }

  void start() throws IOException {
    install();
    String original = RESOURCES.resolve("runbooks").toString();
    var _ = ProgramOutput.of(List.of("cp", "-R", original, runbooks.toString())).ofSuccess();
    Files.setPosixFilePermissions(
        Files.writeString(hosts.key("password"), PASSWORD),
        PosixFilePermissions.fromString("rw-------"));
    sandbox.configure(yaml ->
        yaml.replace("runbooks: []", "runbooks: " + Json.write(List.of(runbooks.toString())))
                .replace(
                    "\n  may:\n",
                    "\n  standing: [{ runbooks: [stack-apply], targets: [prod-a] }]\n  may:\n")
            + """
            runners:
              infra:
                ssh: { hosts: ["%s"], known-hosts: "%s" }
                identities:
                  deploy: { user: deploy, key: "file:%s" }
                  look: { user: look, key: "file:%s", reads: true, secrets: [password] }
                secrets: { password: "file:%s" }
                runbooks: [stack-apply, stack-drift, playbook-apply]
                targets: [%s]
                trust-runbook-authors: true
            """
                .formatted(
                    host.address(),
                    hosts.knownHosts(),
                    hosts.key("deploy"),
                    hosts.key("look"),
                    hosts.key("password"),
                    sandbox.clusterName()));
    sandbox.startApplications();
  }

  private void install() throws IOException {
    host.write("/srv/key", KEY);
    for (String name : List.of("work", "stall")) {
      host.write("/usr/local/bin/" + name, Files.readString(RESOURCES.resolve(name)));
    }
    Path real = Files.createDirectories(host.file("/opt/real"));
    for (Path program : List.of(tofu(), ansible().resolve("bin/ansible-playbook"))) {
      Files.createSymbolicLink(real.resolve(program.getFileName()), program);
      host.write(
          "/usr/local/bin/" + program.getFileName(), Files.readString(RESOURCES.resolve("tool")));
    }
    sharePrograms();
  }

  /** Cuts the host's power, and starts it again. */
  void reboot() throws IOException {
    host.boot();
    sharePrograms();
  }

  private void sharePrograms() throws IOException {
    host.share(tofu().resolveSibling(""));
    host.share(ansible());
    Path python = ansible().resolve("bin/python").toRealPath().resolve("../..").normalize();
    if (!python.equals(Path.of("/usr"))) {
      host.share(python);
    }
  }

  private static Path tofu() {
    return TestTools.fetchOpenTofu(TestingTasuki.tools());
  }

  private static Path ansible() {
    return TestTools.fetchAnsible(TestingTasuki.tools());
  }

  @Override
  public void close() {
    sandbox.close();
    hosts.close();
  }
}
