package dev.tasuki.e2e.login;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.e2e.Cli;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.starter.StarterServer;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.library.StartableRunbook;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The real starter with some issuers and the member Hanako. Logins need no Temporal. */
final class LoginStarter implements AutoCloseable {
  static final String CLIENT_SECRET = "secret-of+the&client";
  private static final SigningKeys KEYS = SigningKeys.make("starter-1");

  private final Path folder;
  private final StarterServer server;

  private record NoRunbooks(boolean loaded, List<StartableRunbook> all) implements Runbooks {
    @Override
    public Optional<StartableRunbook> find(String id) {
      return Optional.empty();
    }
  }

  LoginStarter(Path folder, String issuers) throws IOException {
    this(folder, issuers, "");
  }

  /** With more sections of tasuki.yml. */
  LoginStarter(Path folder, String issuers, String more) throws IOException {
    this(folder, issuers, more, "");
  }

  /** With more keys of the section {@code api} too. */
  LoginStarter(Path folder, String issuers, String more, String api) throws IOException {
    this.folder = folder;
    String text =
        """
        temporal: { address: "127.0.0.1:%d" }
        starter: { port: %d, management-port: %d }
        keys:
          signing: { id: starter-1, key: "env:STARTER_KEY" }
          verifying: [{ id: starter-1, public: "%s" }]
        people: { members: { hanako: { mail: hanako@example.com } } }
        api:
          issuers:
        %s\
        """
            .formatted(
                Ports.free(),
                Ports.free(),
                Ports.free(),
                KEYS.publicText(),
                issuers.indent(4) + api.indent(2));
    Loaded read =
        ConfigurationReader.read(
            Files.writeString(folder.resolve("tasuki.yml"), more + text), new TreeMap<>());
    server =
        StarterServer.start(
            read.configuration().orElseThrow(() -> new AssertionError(read.problems())),
            Secrets.of(Map.of("STARTER_KEY", KEYS.privateText(), "CLIENT_SECRET", CLIENT_SECRET)),
            new NoRunbooks(true, List.of()),
            Clock.systemUTC());
  }

  /** The arguments of {@code tasuki} that log in with an issuer. */
  List<String> login(String issuer) {
    return List.of(
        "login",
        "--issuer",
        issuer,
        "--server",
        url(),
        "--credentials",
        folder.resolve(issuer).toString());
  }

  /** What that prints. */
  String logIn(String issuer) {
    return Cli.run(login(issuer)).text();
  }

  /** The status of reading the runbooks with the session that a login has left. */
  int readWithSessionOf(String issuer) throws IOException, InterruptedException {
    return send(request("runbooks", Files.readString(folder.resolve(issuer)).strip())).statusCode();
  }

  HttpResponse<String> post(String route, String bearer, String... moreHeaders)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        request(route, bearer)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString("{\"payloads\":[]}"));
    return send(moreHeaders.length == 0 ? request : request.headers(moreHeaders));
  }

  /** Calls a tool of MCP. */
  HttpResponse<String> callTool(String bearer, String tool, Map<String, Object> arguments)
      throws IOException, InterruptedException {
    Map<String, Object> call = Map.of("name", tool, "arguments", arguments);
    String body =
        Json.write(Map.of("jsonrpc", "2.0", "id", 1, "method", "tools/call", "params", call));
    return send(
        request("mcp", bearer)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  private HttpRequest.Builder request(String route, String bearer) {
    return HttpRequest.newBuilder(URI.create(url() + "/api/v1/" + route))
        .header("Authorization", "Bearer " + bearer);
  }

  private static HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
  }

  String url() {
    return "http://127.0.0.1:" + server.port();
  }

  @Override
  public void close() {
    server.close();
  }
}
