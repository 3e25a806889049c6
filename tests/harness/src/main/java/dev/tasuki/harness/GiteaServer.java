package dev.tasuki.harness;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** A real Gitea on the loopback interface, whose first user is the administrator {@code sre}. */
public final class GiteaServer implements AutoCloseable {
  /** Gitea refuses to run as root, and nobody else can read root's tools cache. */
  private static final String START =
      """
      set -e
      cd "$1"
      cp "$2" gitea
      export HOME="$1" PATH=/usr/local/bin:/usr/bin:/bin
      as=
      if [ "$(id -u)" = 0 ]; then
        chown -hR 65534 .
        as="setpriv --reuid=65534 --regid=65534 --clear-groups env USER=nobody"
      fi
      gitea="$as $1/gitea --config $1/app.ini"
      $gitea migrate
      $gitea admin user create --admin --username sre --email sre@example.com --password "$PASSWORD" \\
        --must-change-password=false
      exec $gitea web
      """;

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final String password = UUID.randomUUID().toString();
  private final String url;
  private final ChildProcess process;
  private final String token;

  /**
   * Starts it and waits until it serves.
   *
   * @param folder of its own, without spaces in its path, whose parents every user may enter
   */
  public GiteaServer(Path program, Path folder) throws IOException {
    int port = Ports.free();
    url = "http://127.0.0.1:" + port;
    Files.createDirectories(folder);
    Files.writeString(
        folder.resolve("app.ini"),
        """
        WORK_PATH = %1$s
        [server]
        HTTP_ADDR = 127.0.0.1
        HTTP_PORT = %2$d
        ROOT_URL = http://127.0.0.1:%2$d/
        DISABLE_SSH = true
        OFFLINE_MODE = true
        [database]
        DB_TYPE = sqlite3
        SQLITE_JOURNAL_MODE = WAL
        SQLITE_TIMEOUT = 20000
        [security]
        INSTALL_LOCK = true
        ; By default, each new server generates an RSA key of 4,096 bits.
        [oauth2]
        JWT_SIGNING_ALGORITHM = HS256
        [indexer]
        ISSUE_INDEXER_TYPE = db
        [actions]
        ENABLED = false
        [cron.update_checker]
        ENABLED = false
        """
            .formatted(folder, port));
    process =
        ChildProcess.start(
                new ChildProcess.Launch(
                    "gitea",
                    List.of("sh", "-c", START, "sh", folder.toString(), program.toString()),
                    new TreeMap<>(Map.of("PASSWORD", password)),
                    folder.resolve("gitea.log")))
            .awaitReady(Duration.ofMinutes(2), () -> Http.ok(url + "/api/v1/version"));
    token = newToken("sre");
  }

  /** The site, without a slash at the end. */
  public String url() {
    return url;
  }

  /** The administrator's token. Git takes it as the password. */
  public String token() {
    return token;
  }

  /** Adds a user who is no administrator, and returns a token of that user. */
  public String addUser(String name) {
    call(
        "POST /admin/users",
        Map.of(
            "username",
            name,
            "email",
            name + "@example.com",
            "password",
            password,
            "must_change_password",
            false));
    return newToken(name);
  }

  /**
   * Calls the API as the administrator, and throws unless it succeeds.
   *
   * @param request the method and the path below {@code /api/v1}, such as {@code POST /orgs}
   * @param body is sent as JSON, except with {@code GET}
   */
  public JsonNode call(String request, Object body) {
    return callAs(token, request, body);
  }

  /** The same as the user who has this token. */
  public JsonNode callAs(String usersToken, String request, Object body) {
    return send("token " + usersToken, request, body);
  }

  private String newToken(String user) {
    String basic =
        Base64.getEncoder()
            .encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    return send(
            "Basic " + basic,
            "POST /users/" + user + "/tokens",
            Map.of("name", "tests", "scopes", List.of("all")))
        .path("sha1")
        .asText();
  }

  private JsonNode send(String authorization, String request, Object body) {
    String[] parts = request.split(" ", 2);
    HttpRequest http =
        HttpRequest.newBuilder(URI.create(url + "/api/v1" + parts[1]))
            .header("Authorization", authorization)
            .header("Content-Type", "application/json")
            .method(
                parts[0],
                parts[0].equals("GET")
                    ? HttpRequest.BodyPublishers.noBody()
                    : HttpRequest.BodyPublishers.ofString(Json.write(body)))
            .build();
    try {
      HttpResponse<String> answer =
          Http.send(client, http, HttpResponse.BodyHandlers.ofString(), PATIENCE);
      if (answer.statusCode() / 100 != 2) {
        throw new IllegalStateException(request + ": " + answer.statusCode() + " " + answer.body());
      }
      return answer.body().isBlank()
          ? Json.mapper().missingNode()
          : Json.read(answer.body(), JsonNode.class);
    } catch (IOException e) {
      throw new UncheckedIOException(request, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(request, e);
    }
  }

  @Override
  public void close() {
    process.close();
    client.close();
  }
}
