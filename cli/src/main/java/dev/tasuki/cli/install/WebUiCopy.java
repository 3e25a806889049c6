package dev.tasuki.cli.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Copies the static files of the Web UI out of the {@code temporal} program, for the starter to
 * serve. The program only hands them out together with an API that anybody could write to, so they
 * are taken from a second server, which has an empty database and runs for a few seconds.
 */
final class WebUiCopy {
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  /**
   * The path of a file in a page, a script or a style sheet. Only those that are named are copied,
   * because the program also holds tens of thousands from earlier versions of the UI.
   */
  private static final Pattern NAMED =
      Pattern.compile("(?<=[\"'`(])(\\.\\.?|/?_app)/[\\w./-]+\\.[a-z]\\w+(?=[\"'`)?#])");

  private final HttpClient http;
  private final String site;
  private final ZipOutputStream archive;
  private final Set<String> asked = new HashSet<>();

  private WebUiCopy(HttpClient http, String site, ZipOutputStream archive) {
    this.http = http;
    this.site = site;
    this.archive = archive;
  }

  /** Does nothing if the archive was made from this program. */
  static void renew(Path file, TemporalProgram program) throws IOException, InterruptedException {
    String source = Files.size(program.path()) + " " + Files.getLastModifiedTime(program.path());
    if (isFrom(file, source)) {
      return;
    }
    Path draft = file.resolveSibling(file.getFileName() + ".new");
    Path database = file.resolveSibling(file.getFileName() + ".db");
    Files.deleteIfExists(database);
    int port = Ports.free();
    String site = "http://127.0.0.1:" + port + "/";
    try (ChildProcess server = emptyServer(program, database, port);
        HttpClient http = Outbound.UNSET.http(PATIENCE);
        ZipOutputStream archive = new ZipOutputStream(Files.newOutputStream(draft))) {
      if (!Await.until(PATIENCE, () -> !server.alive() || Http.ok(site)) || !server.alive()) {
        throw new IOException(program.path() + " server start-dev --ui-port=" + port);
      }
      archive.setComment(source);
      WebUiCopy copy = new WebUiCopy(http, site, archive);
      byte[] page = copy.file("", "index.html");
      copy.file("_app/version.json", "_app/version.json");
      copy.file("favicon.ico", "favicon.ico");
      copy.file("api/v1/settings", "settings.json");
      copy.filesNamedIn("", page);
    } finally {
      Files.deleteIfExists(database);
      Files.deleteIfExists(database.resolveSibling(database.getFileName() + "-journal"));
    }
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private static boolean isFrom(Path file, String source) throws IOException {
    if (!Files.exists(file)) {
      return false;
    }
    try (ZipFile archive = new ZipFile(file.toFile())) {
      return source.equals(archive.getComment());
    } catch (ZipException damaged) {
      return false;
    }
  }

  /** Without a database file, the program would write to the user's own settings. */
  private static ChildProcess emptyServer(TemporalProgram program, Path database, int uiPort) {
    List<String> arguments =
        List.of(
            "server",
            "start-dev",
            "--ip=127.0.0.1",
            "--port=" + Ports.free(),
            "--ui-port=" + uiPort,
            "--db-filename=" + database,
            "--sqlite-pragma=synchronous=off",
            "--log-level=never");
    return ChildProcess.service(
        "Web UI", program.command(arguments).redirectError(ProcessBuilder.Redirect.INHERIT));
  }

  private void filesNamedIn(String path, byte[] content) throws IOException, InterruptedException {
    for (MatchResult found : NAMED.matcher(new String(content, UTF_8)).results().toList()) {
      String from = found.group().startsWith(".") ? "/" + path : "/";
      String named = URI.create(from).resolve(found.group()).getPath().substring(1);
      if (!named.startsWith("_app/") || !asked.add(named)) {
        continue;
      }
      HttpResponse<byte[]> answer = get(named);
      // A script also has texts that only look like paths.
      if (answer.statusCode() != 404) {
        byte[] file = keep(named, answer);
        if (named.endsWith(".js") || named.endsWith(".css")) {
          filesNamedIn(named, file);
        }
      }
    }
  }

  private byte[] file(String path, String name) throws IOException, InterruptedException {
    return keep(name, get(path));
  }

  private byte[] keep(String name, HttpResponse<byte[]> answer) throws IOException {
    if (answer.statusCode() != 200) {
      throw new IOException("GET " + answer.uri() + ": " + answer.statusCode());
    }
    archive.putNextEntry(new ZipEntry(name));
    archive.write(answer.body());
    return answer.body();
  }

  private HttpResponse<byte[]> get(String path) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(URI.create(site + path)).build();
    return Http.send(http, request, HttpResponse.BodyHandlers.ofByteArray(), PATIENCE);
  }
}
