package dev.tasuki.e2e.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.e2e.Cli;
import dev.tasuki.harness.TestTools;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ChildProcess;
import dev.tasuki.processes.Http;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.sandbox.tools.ToolsCache;
import dev.tasuki.testing.LongSuite;
import dev.tasuki.testing.OnlyInLongSuite;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real command and starter with a real Keycloak, on whose pages a user confirms the code. */
@OnlyInLongSuite
@Tag(LongSuite.INCIDENTS)
final class KeycloakLoginIT {
  private static final Path HOME = Path.of("../..").toAbsolutePath().normalize();
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Pattern OPEN = Pattern.compile("Open (\\S+) and enter the code (\\S+)\n");
  private static final Pattern FORM = Pattern.compile("<form[^>]* action=\"([^\"]+)\"");
  private static final Pattern CONSENT = Pattern.compile("name=\"code\" value=\"([^\"]+)\"");

  private static final Pattern CODE = Pattern.compile("[?&]code=([^&]+)");

  /** Where a hosted client gets its code. Nothing is sent there. */
  private static final String CALLBACK = "https://agent.invalid/callback";

  @TempDir static Path folder;
  private static ChildProcess keycloak;
  private static LoginStarter starter;
  private static String realm;

  private final Map<String, String> cookies = new TreeMap<>();

  @BeforeAll
  static void start() throws IOException {
    Path cached =
        TestTools.fetchKeycloak(
            new ToolsCache(HOME, System.getenv(), System.out::println, Locale.ENGLISH));
    // It writes into its own folder.
    Path own = folder.resolve("keycloak");
    var _ = ProgramOutput.of(List.of("cp", "-r", cached.toString(), own.toString())).ofSuccess();
    String name = "company-realm.json";
    try (InputStream file = KeycloakLoginIT.class.getResourceAsStream(name)) {
      Path imported = Files.createDirectories(own.resolve("data/import"));
      Files.copy(Objects.requireNonNull(file), imported.resolve(name));
    }
    int port = Ports.free();
    realm = "http://127.0.0.1:" + port + "/realms/company";
    List<String> command =
        List.of(
            own.resolve("bin/kc.sh").toString(),
            "start-dev",
            "--import-realm",
            "--db=dev-mem",
            "--http-host=127.0.0.1",
            "--http-port=" + port);
    Map<String, String> java =
        Map.of(
            "JAVA_HOME",
            System.getProperty("java.home"),
            "JAVA_OPTS",
            "-Xmx768m -XX:+UseSerialGC -XX:TieredStopAtLevel=1");
    keycloak =
        ChildProcess.start(
                new ChildProcess.Launch(
                    "keycloak", command, new TreeMap<>(java), folder.resolve("keycloak.log")))
            .awaitReady(Duration.ofMinutes(12), () -> Http.ok(realm));
    String issuers =
        """
        plain: { url: "%1$s", audience: plain, by-mail: true }
        pkce: { url: "%1$s", audience: pkce, subject-claim: preferred_username, subjects: { hanako: hanako } }
        secret: { url: "%1$s", audience: secret, by-mail: true, public-client-secret: "env:CLIENT_SECRET" }
        no-device-flow: { url: "%1$s", audience: no-device-flow, by-mail: true }
        """
            .formatted(realm);
    starter =
        new LoginStarter(
            folder,
            issuers,
            "console: { issuer: plain, client-id: console, client-secret: \"env:CLIENT_SECRET\" }\n");
  }

  @AfterAll
  static void stop() {
    keycloak.close();
    starter.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "pkce", "secret"})
  void aMemberLogsIn(String client) throws Exception {
    assertThat(logIn(client, "hanako")).contains("Logged in as hanako");
    assertThat(starter.readWithSessionOf(client)).isEqualTo(200);
  }

  @Test
  void aMemberSignsInToTheConsole() throws Exception {
    URI console = URI.create(starter.url() + "/console/sign-in/provider?next=/console/runbooks");

    String page = submit(console, visit(console, ""), "username=hanako&password=hanako");

    assertThat(page).contains("<title>Runbooks · Tasuki</title>", "hanako");
  }

  @Test
  void aMailThatKeycloakHasNotVerifiedIsRefusedWithThatReason() throws Exception {
    assertThat(logIn("plain", "jiro")).contains("has not verified the mail \"jiro@example.com\"");
  }

  @Test
  void aClientWithoutTheDeviceFlowIsToldInKeycloaksWords() {
    assertThat(starter.logIn("no-device-flow")).contains("The flow is disabled for the client");
  }

  @Test
  void aHostedClientFindsKeycloakAndItsAccessTokenHasTheRightsOfItsAgentAlone(@TempDir Path own)
      throws Exception {
    String issuer = "company: { url: \"%s\", audience: plain, by-mail: true }".formatted(realm);
    String clients =
        """
        clients:
          hosted:
            runbooks: [workload-diagnose]
            targets: [prod-a]
            modes: [diagnose]
            agent: { sign-in: { issuer: company, claims: { azp: hosted, preferred_username: hanako } } }
        """;
    String more =
        """
        links: { starter: "https://tasuki.example.com" }
        clusters: { prod-a: { kubeconfig: unused } }
        """;
    try (LoginStarter mcp = new LoginStarter(own, issuer, more, clients)) {
      JsonNode resource = json(mcp.url() + "/.well-known/oauth-protected-resource/api/v1/mcp", "");
      JsonNode provider =
          json(
              resource.at("/authorization_servers/0").asText()
                  + "/.well-known/openid-configuration",
              "");
      JsonNode tokens =
          tokensOfHostedClient(provider, resource.path("resource").asText(), "hanako");
      String access = tokens.path("access_token").asText();
      String ofJiro =
          tokensOfHostedClient(provider, resource.path("resource").asText(), "jiro")
              .path("access_token")
              .asText();
      Map<String, Object> query = Map.of("query", "checkout is failing");

      assertThat(mcp.callTool(access, "search_runbooks", query).body())
          .contains("\"isError\":false", "prod-a");
      assertThat(mcp.callTool(access, "describe_runbook", Map.of("runbook", "db-failover")).body())
          .contains("api:hosted", "among its runbooks");
      assertThat(mcp.post("sessions", access).statusCode()).isEqualTo(401);
      assertThat(List.of(tokens.path("id_token").asText(), ofJiro))
          .allSatisfy(token ->
              assertThat(mcp.callTool(token, "search_runbooks", query).statusCode())
                  .isEqualTo(401));
    }
  }

  /** The code flow with PKCE, as MCP asks of a client. Keycloak's last redirect is not followed. */
  private JsonNode tokensOfHostedClient(JsonNode provider, String resource, String user)
      throws Exception {
    cookies.clear();
    String verifier = "v".repeat(43);
    byte[] hash = MessageDigest.getInstance("SHA-256").digest(verifier.getBytes(UTF_8));
    String client =
        "client_id=hosted&redirect_uri=%s&resource=%s"
            .formatted(URLEncoder.encode(CALLBACK, UTF_8), URLEncoder.encode(resource, UTF_8));
    URI page =
        URI.create(
            "%s?%s&response_type=code&scope=openid&code_challenge_method=S256&code_challenge=%s"
                .formatted(
                    provider.path("authorization_endpoint").asText(),
                    client,
                    Base64.getUrlEncoder().withoutPadding().encodeToString(hash)));
    String back = submit(page, visit(page, ""), "username=" + user + "&password=" + user);
    return json(
        provider.path("token_endpoint").asText(),
        "%s&grant_type=authorization_code&code_verifier=%s&code=%s"
            .formatted(client, verifier, found(CODE, back).group(1)));
  }

  private JsonNode json(String address, String form) throws Exception {
    return Json.read(visit(URI.create(address), form), JsonNode.class);
  }

  /** What the command prints. The password of a user is the name. */
  private String logIn(String client, String user) throws Exception {
    Path said = Files.createFile(folder.resolve(client + "-" + user + ".log"));
    List<String> command =
        Stream.concat(Stream.of(Cli.program(folder).toString()), starter.login(client).stream())
            .toList();
    var english = new TreeMap<>(Map.of("LC_ALL", "C.UTF-8"));
    try (ChildProcess login =
        ChildProcess.start(new ChildProcess.Launch("login", command, english, said))) {
      var _ = Await.until(PATIENCE, () -> OPEN.matcher(read(said)).find() || !login.alive());
      Matcher open = found(OPEN, read(said));
      URI page = URI.create(open.group(1));
      String signIn = visit(URI.create(page + "?user_code=" + open.group(2)), "");
      String consent = submit(page, signIn, "username=" + user + "&password=" + user);
      var _ = submit(page, consent, "accept=Yes&code=" + found(CONSENT, consent).group(1));
      assertThat(Await.until(PATIENCE, () -> !login.alive())).isTrue();
      return read(said);
    }
  }

  private String submit(URI site, String html, String form) throws Exception {
    return visit(site.resolve(found(FORM, html).group(1).replace("&amp;", "&")), form);
  }

  /** A browser sends secure cookies to a loopback address. Java's cookie manager does not. */
  private String visit(URI page, String form) throws Exception {
    HttpRequest.Builder request = HttpRequest.newBuilder(page);
    if (!cookies.isEmpty()) {
      request.header("Cookie", String.join("; ", cookies.values()));
    }
    if (!form.isEmpty()) {
      request
          .header("Content-Type", "application/x-www-form-urlencoded")
          .POST(HttpRequest.BodyPublishers.ofString(form));
    }
    HttpResponse<String> answer;
    try (HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      answer = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
    for (String cookie : answer.headers().allValues("Set-Cookie")) {
      cookies.put(cookie.substring(0, cookie.indexOf('=')), cookie.replaceFirst(";.*", ""));
    }
    String next = answer.headers().firstValue("Location").orElse("");
    if (next.startsWith(CALLBACK)) {
      return next;
    }
    return next.isEmpty() ? answer.body() : visit(page.resolve(next), "");
  }

  private static Matcher found(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    assertThat(matcher.find()).as("%s in %s", pattern, text).isTrue();
    return matcher;
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
