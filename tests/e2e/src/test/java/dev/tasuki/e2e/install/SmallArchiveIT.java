package dev.tasuki.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.e2e.NeedsAControlPlane;
import dev.tasuki.e2e.documents.OtherPrograms;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.controlplane.ControlPlane;
import dev.tasuki.sandbox.tools.KubernetesPrograms;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.testing.MarkdownPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The first step of the install page, on a machine that has no Java. */
@ExtendWith(NeedsAControlPlane.class)
final class SmallArchiveIT {
  @TempDir private Path folder;

  @Test
  void itDiagnosesANamespaceAsAPluginOfKubectl() throws IOException {
    KubernetesPrograms programs = OtherPrograms.fetch(ToolsCache::fetchKubernetes);
    Machine machine = new Machine(Files.createDirectory(folder.resolve("machine")));
    Path archive = UnpackedArchives.buildSmall(machine.file("/home"));
    machine.called(
        "linux-x86-64",
        archive.getFileName().toString().replaceAll(".*-((linux|macos)-.*)\\.tar\\.gz", "$1"));
    machine.variable("JAVA_HOME", "/nonexistent");
    machine.variable("JAVA_OPTS", "");
    assertThat(Files.size(archive)).isLessThan(90_000_000);

    Path home = folder.resolve("options");
    UnpackedArchives archives = new UnpackedArchives(home, archive);
    String path = "PATH=$PWD/tasuki-cli-VERSION/bin:$PATH; ";

    try (ControlPlane cluster = ControlPlane.start(programs, folder.resolve("cluster"))) {
      var _ = cluster.nodes("node-", 1);
      machine.administer(cluster, programs.kubectl());
      machine.handOver();
      machine.type(
          """
          kubectl create namespace site
          kubectl --namespace site create deployment web --image=registry.example/web:1
          kubectl --namespace site rollout status deployment/web --timeout=5m
          kubectl create namespace shop
          kubectl --namespace shop create quota none --hard=pods=0
          kubectl --namespace shop create deployment api --image=registry.example/api:1
          kubectl --namespace shop wait deployment/api --for=condition=ReplicaFailure --timeout=5m
          """);

      ProgramOutput found =
          machine.attempt(MarkdownPage.of("docs/start/install.md").blocks("sh").getFirst());

      assertThat(found.text()).contains("Deployment/api", "quota");
      assertThat(found.code()).isEqualTo(1);
      // With this option, Java refuses to start if the cache of the build does not fit.
      String cached = "JAVA_OPTS=-XX:AOTMode=on ";

      assertThat(
              machine
                  .attempt(
                      path
                          + "kubectl config set-context --current --namespace=shop; "
                          + cached
                          + "kubectl tasuki diagnose deploy/api -o json")
                  .text())
          .contains("\"namespace\":\"shop\"", "\"of\":\"Deployment/api\"");

      String address = "127.0.0.1:" + Ports.free();
      try (ChildProcess _ = prometheus(home, address)) {
        archives.play(
            "diagnose.txt",
            Map.of(
                "KUBECONFIG",
                machine.file("/home/kubeconfig").toString(),
                "PROMETHEUS",
                "http://" + address));
      }
    }

    assertThat(
            machine.type(path + "tasuki new our-own; tasuki check .; tasuki describe node-replace"))
        .contains("no problems");
    assertThat(
            machine.attempt(path + "JAVA_OPTS=-XshowSettings:properties tasuki --version").text())
        .containsPattern("java.home = .*/runtime");
    for (String command : List.of("worker --config tasuki.yml", "demo", "test node-replace")) {
      assertThat(machine.attempt(path + "tasuki " + command).text())
          .contains("not in the small archive");
    }

    machine.classArchives().copyTo(new ClassArchives(home.resolve(".cache")), "tasuki.jsa");
    archives.play("author.txt", Map.of());
  }

  private static ChildProcess prometheus(Path home, String address) throws IOException {
    Path settings =
        Files.writeString(
            home.resolve("prometheus.yml"),
            "global: { query_log_file: '%s' }".formatted(home.resolve("queries.log")));
    List<String> command =
        List.of(
            OtherPrograms.fetch(ToolsCache::fetchPrometheus).prometheus().toString(),
            "--config.file=" + settings,
            "--storage.tsdb.path=" + home.resolve("series"),
            "--web.listen-address=" + address);
    return ChildProcess.start(
            new ChildProcess.Launch(
                "prometheus", command, new TreeMap<>(), home.resolve("prometheus.log")))
        .awaitReady(Duration.ofMinutes(2), () -> Http.ok("http://" + address + "/-/ready"));
  }
}
