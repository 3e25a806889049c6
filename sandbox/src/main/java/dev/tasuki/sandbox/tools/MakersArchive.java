package dev.tasuki.sandbox.tools;

import com.google.common.hash.Hashing;
import dev.tasuki.configuration.installation.RenderTool;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.values.message.Text;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * The archive in which its makers publish a program. It is unpacked here, because an image may have
 * nothing but Java.
 *
 * @param member the path of the program in it
 */
record MakersArchive(URI url, String sha256, String member) {
  private static final Map<String, String> SHA256 =
      Map.ofEntries(
          Map.entry(
              "helm-3.19.0-linux-amd64",
              "a7f81ce08007091b86d8bd696eb4d86b8d0f2e1b9f6c714be62f82f96a594496"),
          Map.entry(
              "helm-3.19.0-linux-arm64",
              "440cf7add0aee27ebc93fada965523c1dc2e0ab340d4348da2215737fc0d76ad"),
          Map.entry(
              "helm-3.19.0-darwin-amd64",
              "09a108c0abda42e45af172be65c49125354bf7cd178dbe10435e94540e49c7b9"),
          Map.entry(
              "helm-3.19.0-darwin-arm64",
              "31513e1193da4eb4ae042eb5f98ef9aca7890cfa136f4707c8d4f70e2115bef6"),
          Map.entry(
              "kustomize-5.8.1-linux-amd64",
              "029a7f0f4e1932c52a0476cf02a0fd855c0bb85694b82c338fc648dcb53a819d"),
          Map.entry(
              "kustomize-5.8.1-linux-arm64",
              "0953ea3e476f66d6ddfcd911d750f5167b9365aa9491b2326398e289fef2c142"),
          Map.entry(
              "kustomize-5.8.1-darwin-amd64",
              "ee7cf0c1e3592aa7bb66ba82b359933a95e7f2e0b36e5f53ed0a4535b017f2f8"),
          Map.entry(
              "kustomize-5.8.1-darwin-arm64",
              "8886f8a78474e608cc81234f729fda188a9767da23e28925802f00ece2bab288"),
          Map.entry(
              "temporal-1.7.0-linux-amd64",
              "8b5de72e622f4ae062d0d5d948ca398de6212d63b2f25766a1cb810a3dc2d0ed"),
          Map.entry(
              "temporal-1.7.0-linux-arm64",
              "f78d8cf0353b4e04c9024f11e66eaba372f07efe9956de0f41cf03bd31c302f3"),
          Map.entry(
              "temporal-1.7.0-darwin-amd64",
              "a289156e464bdbb667a125b5e94abeab98a74814771ea4828731970cab4e907c"),
          Map.entry(
              "temporal-1.7.0-darwin-arm64",
              "88a59ea7b1a51309a873e2a914360865123d5b36528d55f8d7c34c6d79007fda"));

  private static final int REDIRECTS = 5;

  /** For a system and a processor as Java names them; empty if none is pinned. */
  static Optional<MakersArchive> of(RenderTool tool, String osName, String osArch) {
    String system = Map.of("Linux", "linux", "Mac OS X", "darwin").getOrDefault(osName, "");
    String processor = Map.of("x86_64", "amd64", "aarch64", "arm64").getOrDefault(osArch, osArch);
    String version = tool.version();
    String url =
        switch (tool.name()) {
          case "helm" -> "https://get.helm.sh/helm-v%1$s-%2$s-%3$s.tar.gz";
          case "temporal" ->
              "https://github.com/temporalio/cli/releases/download/v%1$s/temporal_cli_%1$s_%2$s_%3$s.tar.gz";
          default ->
              "https://github.com/kubernetes-sigs/kustomize/releases/download/kustomize%%2Fv%1$s/kustomize_v%1$s_%2$s_%3$s.tar.gz";
        };
    String member = tool.equals(RenderTool.HELM) ? system + "-" + processor + "/helm" : tool.name();
    return Optional.ofNullable(
            SHA256.get(String.join("-", tool.name(), version, system, processor)))
        .map(sha256 ->
            new MakersArchive(
                URI.create(url.formatted(version, system, processor)), sha256, member));
  }

  /** Downloads it, checks it, and writes the program to a file. */
  void unpack(Outbound outbound, Path program) throws IOException, InterruptedException {
    byte[] archive = download(outbound.http(Duration.ofSeconds(15)));
    if (!Hashing.sha256().hashBytes(archive).toString().equals(sha256)) {
      throw RenderToolFetch.failed(Text.of("tools.render.differs", url, sha256));
    }
    try (TarArchiveInputStream tar =
        new TarArchiveInputStream(new GZIPInputStream(new ByteArrayInputStream(archive)))) {
      for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
        if (entry.getName().equals(member)) {
          Files.copy(tar, program, StandardCopyOption.REPLACE_EXISTING);
          return;
        }
      }
    }
    throw new IOException("the archive has no " + member);
  }

  private byte[] download(HttpClient http) throws IOException, InterruptedException {
    URI next = url;
    for (int hops = 0; ; hops++) {
      HttpResponse<byte[]> answer;
      try {
        answer =
            http.sendAsync(
                    HttpRequest.newBuilder(next).build(), HttpResponse.BodyHandlers.ofByteArray())
                .get(10, TimeUnit.MINUTES);
      } catch (ExecutionException | TimeoutException e) {
        throw new IOException(e.getCause() == null ? e : e.getCause());
      }
      Optional<String> location = answer.headers().firstValue("Location");
      if (answer.statusCode() == 200) {
        return answer.body();
      }
      if (answer.statusCode() / 100 != 3 || location.isEmpty() || hops == REDIRECTS) {
        throw new IOException("HTTP " + answer.statusCode());
      }
      next = next.resolve(location.get());
    }
  }
}
