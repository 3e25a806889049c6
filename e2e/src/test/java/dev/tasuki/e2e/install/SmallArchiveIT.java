package dev.tasuki.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.e2e.NeedsAControlPlane;
import dev.tasuki.e2e.documents.OtherPrograms;
import dev.tasuki.sandbox.controlplane.ControlPlane;
import dev.tasuki.sandbox.process.ProgramOutput;
import dev.tasuki.sandbox.tools.KubernetesPrograms;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.testing.MarkdownPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
    Path archive =
        Path.of(
            ProgramOutput.of(
                    List.of(
                        MarkdownPage.CHECKOUT + "/tools/small-archive",
                        machine.file("/home").toString()))
                .ofSuccess()
                .strip());
    machine.called(
        "linux-x86-64",
        archive.getFileName().toString().replaceAll(".*-((linux|macos)-.*)\\.tar\\.gz", "$1"));
    machine.variable("JAVA_HOME", "/nonexistent");
    machine.variable("JAVA_OPTS", "");
    assertThat(Files.size(archive)).isLessThan(90_000_000);

    try (ControlPlane cluster = ControlPlane.start(programs, folder.resolve("cluster"))) {
      var _ = cluster.nodes("node-", 1);
      machine.administer(cluster, programs.kubectl());
      machine.handOver();
      machine.type(
          """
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
      String path = "PATH=$PWD/tasuki-cli-VERSION/bin:$PATH; ";
      assertThat(
              machine
                  .attempt(
                      path
                          + "kubectl config set-context --current --namespace=shop; "
                          + cached
                          + "kubectl tasuki diagnose deploy/api -o json")
                  .text())
          .contains("\"namespace\":\"shop\"", "\"of\":\"Deployment/api\"");
      assertThat(
              machine.type(
                  path + "tasuki new our-own; tasuki check .; tasuki describe node-replace"))
          .contains("no problems");
      assertThat(
              machine.attempt(path + "JAVA_OPTS=-XshowSettings:properties tasuki --version").text())
          .containsPattern("java.home = .*/runtime");
      for (String command : List.of("worker --config tasuki.yml", "demo", "test node-replace")) {
        assertThat(machine.attempt(path + "tasuki " + command).text())
            .contains("not in the small archive");
      }
    }
  }
}
