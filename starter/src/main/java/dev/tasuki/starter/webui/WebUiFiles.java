package dev.tasuki.starter.webui;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.hash.Hashing;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.WebUi;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import io.micronaut.http.HttpHeaders;
import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.MutableHttpResponse;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The Web UI's page, scripts and settings, from the archive that {@code tasuki server} wrote. */
@Singleton
@WebUiServed
final class WebUiFiles {
  private static final Pattern INLINE_SCRIPT = Pattern.compile("(?s)<script>(.*?)</script>");
  private static final Pattern HOST = Pattern.compile("[\\w.-]+(:[0-9]+)?");

  /** These only hide buttons and requests; {@link WebUiCalls} has no call that writes. */
  private static final List<String> SWITCHED_OFF =
      List.of(
          "DisableWriteActions",
          "StartWorkflowDisabled",
          "BatchActionsDisabled",
          "ActivityCommandsDisabled",
          "RefreshWorkflowCountsDisabled",
          "DisableNewsFetch");

  private final Path archive;
  private final String origin;
  private final String namespace;

  WebUiFiles(TasukiConfiguration configuration) {
    this.archive = WebUi.files(configuration).orElseThrow();
    this.origin = configuration.console().orElseThrow().origin();
    this.namespace = configuration.temporal().namespace();
  }

  boolean exist() {
    return Files.exists(archive);
  }

  static RunbookException missing() {
    return new RunbookException(RunbookError.TOOL_MISSING, Text.of("web-ui.not-copied"));
  }

  /** The one page, which shows whatever its address names. */
  MutableHttpResponse<?> page(HttpRequest<?> request) {
    String html =
        text("index.html")
            .replaceAll("(?i)<meta[^>]*content-security-policy[^>]*>", "")
            .replace("base: \"\"", "base: \"" + WebUi.PATH + "\"")
            .replace("\"/_app/", "\"" + WebUi.PATH + "/_app/");
    return HttpResponse.ok(html.getBytes(UTF_8))
        .contentType("text/html; charset=utf-8")
        .header("Content-Security-Policy", policy(html, request))
        .header("Cross-Origin-Opener-Policy", "same-origin");
  }

  /** The UI has the console's origin, and must reach neither the console nor another site. */
  private String policy(String html, HttpRequest<?> request) {
    List<String> sites =
        Stream.concat(
                Stream.of(origin),
                request
                    .getHeaders()
                    .findFirst(HttpHeaders.HOST)
                    .filter(HOST.asMatchPredicate())
                    .stream())
            .toList();
    String inline =
        INLINE_SCRIPT
            .matcher(html)
            .results()
            .map(script -> Hashing.sha256().hashString(script.group(1), UTF_8).asBytes())
            .map(digest -> " 'sha256-" + Base64.getEncoder().encodeToString(digest) + "'")
            .collect(Collectors.joining());
    return String.join(
        "; ",
        "default-src 'none'",
        "script-src " + below(sites, "/_app/") + inline,
        "connect-src " + below(sites, "/"),
        "frame-src " + below(sites, "/render"),
        "style-src 'self' 'unsafe-inline'",
        "img-src 'self' data:",
        "font-src 'self' data:",
        "form-action 'none'",
        "base-uri 'none'",
        "frame-ancestors 'none'");
  }

  private static String below(List<String> sites, String path) {
    return sites.stream().map(site -> site + WebUi.PATH + path).collect(Collectors.joining(" "));
  }

  MutableHttpResponse<?> file(String name) {
    Optional<byte[]> content = read(name);
    if (content.isEmpty()) {
      return HttpResponse.notFound();
    }
    boolean lasts = name.startsWith("_app/immutable/");
    return HttpResponse.ok(content.get())
        .contentType(MediaType.forFilename(name))
        .header(
            HttpHeaders.CACHE_CONTROL, lasts ? "private, max-age=31536000, immutable" : "no-store");
  }

  /** As JSON. */
  String settings() {
    ObjectNode settings = Json.read(text("settings.json"), ObjectNode.class);
    SWITCHED_OFF.forEach(name -> settings.put(name, true));
    return settings.put("DefaultNamespace", namespace).toString();
  }

  private String text(String name) {
    return new String(read(name).orElseThrow(WebUiFiles::missing), UTF_8);
  }

  private Optional<byte[]> read(String name) {
    if (!exist()) {
      return Optional.empty();
    }
    try (ZipFile files = new ZipFile(archive.toFile())) {
      ZipEntry entry = files.getEntry(name);
      return entry == null
          ? Optional.empty()
          : Optional.of(files.getInputStream(entry).readAllBytes());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + archive, e);
    }
  }
}
