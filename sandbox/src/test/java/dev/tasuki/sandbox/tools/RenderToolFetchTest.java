package dev.tasuki.sandbox.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.hash.Hashing;
import com.sun.net.httpserver.HttpServer;
import dev.tasuki.configuration.installation.RenderTool;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RenderToolFetchTest {
  @Test
  void bothProgramsArePinnedForLinuxAndMacosOnBothProcessors() {
    for (RenderTool tool : RenderTool.ALL) {
      for (String system : List.of("Linux", "Mac OS X")) {
        assertThat(List.of("amd64", "x86_64", "aarch64"))
            .allMatch(processor -> MakersArchive.of(tool, system, processor).isPresent());
      }
    }
    assertThat(MakersArchive.of(RenderTool.HELM, "Linux", "s390x")).isEmpty();
    assertThat(MakersArchive.of(RenderTool.KUSTOMIZE, "Mac OS X", "aarch64").orElseThrow().url())
        .asString()
        .endsWith("/kustomize%2Fv5.8.1/kustomize_v5.8.1_darwin_arm64.tar.gz");
  }

  @Test
  void aProgramIsInstalledOnlyFromAnArchiveWithThePinnedChecksum(
      @TempDir Path made, @TempDir Path folder) throws IOException {
    Path inside = Files.createDirectory(made.resolve("linux-amd64"));
    Files.writeString(inside.resolve("LICENSE"), "x".repeat(700));
    Files.writeString(inside.resolve("helm"), "the program");
    Command.run(
        List.of(
            "tar",
            "-C",
            made.toString(),
            "-czf",
            made + "/a",
            "linux-amd64/LICENSE",
            "linux-amd64/helm"),
        Map.of(),
        Text.literal("pack"),
        _ -> {});
    byte[] archive = Files.readAllBytes(made.resolve("a"));
    HttpServer makers =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    makers.createContext(
        "/",
        exchange -> {
          boolean moved = exchange.getRequestURI().getPath().equals("/release");
          exchange.getResponseHeaders().set("Location", "/stored");
          exchange.sendResponseHeaders(moved ? 302 : 200, archive.length);
          exchange.getResponseBody().write(archive);
          exchange.close();
        });
    makers.start();
    URI url = URI.create("http://127.0.0.1:" + makers.getAddress().getPort() + "/release");
    RenderToolFetch fetch = new RenderToolFetch(made, Map.of(), _ -> {});
    Path helm = folder.resolve("helm");
    try {
      assertThatThrownBy(
              () -> fetch.install(new MakersArchive(url, "0".repeat(64), "linux-amd64/helm"), helm))
          .hasMessageContaining("does not have the pinned SHA-256");
      assertThat(folder).isEmptyDirectory();

      String sha256 = Hashing.sha256().hashBytes(archive).toString();
      fetch.install(new MakersArchive(url, sha256, "linux-amd64/helm"), helm);
      assertThat(helm).hasContent("the program").isExecutable();
    } finally {
      makers.stop(0);
    }
  }
}
