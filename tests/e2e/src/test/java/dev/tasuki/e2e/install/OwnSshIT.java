package dev.tasuki.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.tasuki.e2e.documents.OtherPrograms;
import dev.tasuki.harness.ssh.SshHost;
import dev.tasuki.harness.ssh.SshHosts;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.tools.ToolsCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code tasuki run} on a host of the user's SSH configuration, which changes during the run. */
final class OwnSshIT {
  private static final String RUNBOOK =
      """
      runbook: mark
      title: Mark a host
      category: storage
      owner: "@sre"
      target: none
      lock: mark
      steps:
        - id: mark
          gate: Mark it?
          action: script.run
          with: { runner: ssh, host: app, script: echo done >>/srv/lines }
          undo:
            - action: script.run
              with: { runner: ssh, host: app, script: echo undone >>/srv/lines }
        - id: fail
          action: script.read
          with: { runner: ssh, host: app, script: exit 7 }
      """;

  @TempDir Path folder;

  @Test
  void theApprovalAndTheUndoHoldForTheMachineThatWasShown() throws IOException {
    assumeTrue(SshHosts.isPossible(), "test hosts need root on Debian");
    assumeTrue(ProgramOutput.of(List.of("sh", "-c", "command -v ssh")).code() == 0, "no ssh");
    Files.writeString(folder.resolve("mark.yaml"), RUNBOOK);
    var _ = ClassArchives.shared().linkInto(folder.resolve("cache"));
    Files.createSymbolicLink(
        Files.createDirectories(folder.resolve("cache/tasuki/tools/temporal-1.7.0"))
            .resolve("temporal"),
        OtherPrograms.fetch(ToolsCache::fetch).temporal());
    try (SshHosts hosts = new SshHosts(folder.resolve("hosts"))) {
      SshHost first = hosts.start("first");
      SshHost second = hosts.start("second");
      leadTo(hosts, first);
      String asked = job(4);
      assertThat(asked).contains(first.address(), "deploy");

      leadTo(hosts, second);
      assertThat(job(1, "--approve", digest(asked))).contains("--accept-changed ssh-config");
      String again = job(4, "--approve", digest(asked), "--accept-changed", "ssh-config");
      assertThat(again).contains(second.address());
      assertThat(second.read("/srv/lines")).isEmpty();
      job(4, "--approve", digest(again));

      leadTo(hosts, first);
      assertThat(job(1, "--abort", "undo", "--accept-changed", "ssh-config"))
          .contains("ssh:app", first.address(), second.address());
      leadTo(hosts, second);
      job(1, "--abort", "undo");

      assertThat(first.read("/srv/lines")).isEmpty();
      assertThat(second.read("/srv/lines")).isEqualTo("done\nundone\n");
    }
  }

  private void leadTo(SshHosts hosts, SshHost host) throws IOException {
    Files.writeString(
        Files.createDirectories(folder.resolve(".ssh")).resolve("config"),
        """
        Host app
          HostName 127.0.0.1
          Port %d
          User deploy
          IdentityFile %s
          UserKnownHostsFile %s
        """
            .formatted(host.link().port(), hosts.key("deploy"), hosts.knownHosts()));
  }

  private String job(int exitCode, String... more) {
    List<String> line = new ArrayList<>(List.of(SharedRelease.launcher()));
    line.addAll(List.of("run", "mark.yaml", "--mode", "execute", "--state", "state"));
    line.addAll(List.of(more));
    ProcessBuilder builder = new ProcessBuilder(line).directory(folder.toFile());
    builder.environment().putAll(SharedRelease.VARIABLES);
    builder.environment().put("HOME", folder.toString());
    builder.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
    builder.environment().remove("SSH_AUTH_SOCK");
    ProgramOutput printed = ProgramOutput.of(builder);
    assertThat(printed.code()).as(printed.text()).isEqualTo(exitCode);
    return printed.text();
  }

  private static String digest(String printed) {
    return Pattern.compile("--approve (\\w+)")
        .matcher(printed)
        .results()
        .toList()
        .getLast()
        .group(1);
  }
}
