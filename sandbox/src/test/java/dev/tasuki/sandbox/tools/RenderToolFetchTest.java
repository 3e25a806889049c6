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
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RenderToolFetchTest {
  @Test
  void allProgramsArePinnedForLinuxAndMacosOnBothProcessors() {
    for (RenderTool tool : List.of(RenderTool.HELM, RenderTool.KUSTOMIZE, RenderTool.TEMPORAL)) {
      for (String system : List.of("Linux", "Mac OS X")) {
        assertThat(List.of("amd64", "x86_64", "aarch64"))
            .allMatch(processor -> MakersArchive.of(tool, system, processor).isPresent());
      }
    }
    assertThat(MakersArchive.of(RenderTool.HELM, "Linux", "s390x")).isEmpty();
    assertThat(MakersArchive.of(RenderTool.KUSTOMIZE, "Mac OS X", "aarch64").orElseThrow().url())
        .asString()
        .endsWith("/kustomize%2Fv5.8.1/kustomize_v5.8.1_darwin_arm64.tar.gz");
    assertThat(MakersArchive.of(RenderTool.TEMPORAL, "Linux", "aarch64").orElseThrow().url())
        .asString()
        .endsWith("/v1.7.0/temporal_cli_1.7.0_linux_arm64.tar.gz");
  }

  @Test
  void aProgramForAnotherPlatformDoesNotCountAsFetched(@TempDir Path folder) throws IOException {
    Path x86 =
        Files.write(
            folder.resolve("a"),
            HexFormat.of().parseHex("7f454c4602010100000000000000000002003e00"));
    Path mac =
        Files.write(folder.resolve("b"), HexFormat.of().parseHex("cffaedfe0c00000100000000"));

    assertThat(RenderToolFetch.isForeign(x86, "Linux", "amd64")).isFalse();
    assertThat(RenderToolFetch.isForeign(x86, "Linux", "aarch64")).isTrue();
    assertThat(RenderToolFetch.isForeign(x86, "Mac OS X", "x86_64")).isTrue();
    assertThat(RenderToolFetch.isForeign(mac, "Linux", "aarch64")).isTrue();
    assertThat(RenderToolFetch.isForeign(mac, "Mac OS X", "aarch64")).isFalse();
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
