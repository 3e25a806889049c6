package dev.tasuki.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.NeedsAControlPlane;
import dev.tasuki.e2e.documents.OtherPrograms;
import dev.tasuki.processes.Await;
import dev.tasuki.sandbox.controlplane.ControlPlane;
import dev.tasuki.sandbox.tools.KubernetesPrograms;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.testing.MarkdownPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Types the three commands of "Your first runbook" from the archive, on a real control plane. */
@ExtendWith(NeedsAControlPlane.class)
final class FirstRunIT {
  private final MarkdownPage section =
      MarkdownPage.of("docs/start/first-runbook.md").section("1. ");

  @TempDir Path folder;

  @Test
  void aRunThatIsKilledContinuesWithItsOwnDefinitionAndCluster() throws IOException {
    KubernetesPrograms programs = OtherPrograms.fetch(ToolsCache::fetchKubernetes);
    Machine machine = new Machine(Files.createDirectory(folder.resolve("machine")));
    SharedRelease.copyTo(machine.file("/home"));
    machine.handOver();
    ClassArchives.shared().copyTo(machine.classArchives(), "{tasuki.jsa,*-run.jsa*}");
    try (ControlPlane cluster = ControlPlane.start(programs, folder.resolve("cluster"))) {
      var _ = cluster.nodes("node-", 1);
      machine.administer(cluster, programs.kubectl());
      machine.program("temporal", OtherPrograms.fetch(ToolsCache::fetch).temporal());
      machine.variable("CI", "");
      machine.variable("XDG_STATE_HOME", "");
      machine.handOver();
      machine.type(
          """
          mkdir -p .cache/tasuki/tools/temporal-1.7.0
          ln -s /usr/local/bin/temporal .cache/tasuki/tools/temporal-1.7.0/temporal
          kubectl create namespace shop
          kubectl --namespace shop create deployment api --image=registry.example/api:1
          """);
      List<String> commands = section.blocks("sh").stream().flatMap(String::lines).toList();
      assertThat(commands).hasSize(3);
      assertThat(commands.get(2)).isEqualTo(commands.get(1));
      machine.type(commands.get(0));

      try (TerminalSession first = machine.terminal(commands.get(1))) {
        first.answer("Approve?", "yes");
        assertThat(first.printed()).contains("context admin", "no server's policy");
        assertThat(Await.until(Duration.ofMinutes(2), () -> restarts(cluster) > 0)).isTrue();
        first.kill();
        assertShown(section.blocks("text").getFirst(), first.printed());
      }

      machine.type(
          """
          kubectl config set-cluster elsewhere --server=https://127.0.0.1:1
          kubectl config set-context elsewhere --cluster=elsewhere --user=admin
          kubectl config use-context elsewhere
          echo 'steps: [' >>restart.yaml
          """);
      try (TerminalSession again = machine.terminal(commands.get(2))) {
        assertThat(again.exitCode()).as(again.printed()).isZero();
        assertThat(again.printed())
            .contains("context admin", "The run keeps its definition")
            .doesNotContain("Approve?");
        assertShown(section.blocks("text").getLast(), again.printed());
      }
      assertThat(restarts(cluster)).isOne();
      assertThat(machine.type("cat .local/state/tasuki/runs/run-*/record.txt"))
          .contains("[done]", "who confirms alone", "approved by local:");
    }
  }

  /** The page leaves out what differs from one run to the next, and marks that with dots. */
  private static void assertShown(String onThePage, String printed) {
    assertThat(printed)
        .containsSubsequence(
            Stream.of(onThePage.split("…|\n", -1))
                .map(part -> part.strip().replaceAll("\\s+", " "))
                .filter(part -> !part.isEmpty())
                .toList());
  }

  private static long restarts(ControlPlane cluster) {
    return cluster.changes().stream()
        .filter(change ->
            change.userAgent().startsWith("tasuki") && change.resource().equals("deployments"))
        .filter(change -> change.code() == 200 && !change.uri().contains("dryRun"))
        .count();
  }
}
