package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.activities.aws.sdk.SdkCalls;
import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.kubernetes.access.ConfiguredClusters;
import dev.tasuki.activities.kubernetes.access.EksTokens;
import dev.tasuki.activities.kubernetes.access.Identity;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.plugin.ContextSources;
import dev.tasuki.activities.plugin.LoadedPlugins;
import dev.tasuki.catalogue.declared.DeclaredInput;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.outbound.Outbound;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.systems.NamedSystems;
import dev.tasuki.configuration.systems.SystemKind;
import dev.tasuki.e2e.outbound.AwsIdentity;
import dev.tasuki.e2e.outbound.CompanyProxy;
import dev.tasuki.journal.chain.JournalStore;
import dev.tasuki.journal.store.Journals;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.runs.start.Target;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.sandbox.slack.FakeSlack;
import dev.tasuki.testing.PluginJars;
import dev.tasuki.values.json.Json;
import io.fabric8.kubernetes.client.http.WebSocket;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each kind of client through a real proxy with a login, to servers of a private authority. */
@WithSandbox
final class ProxyIT {
  @TempDir static Path folder;
  private static CompanyProxy proxy;

  @BeforeAll
  static void start() throws Exception {
    proxy = new CompanyProxy(folder, List.of());
  }

  @AfterAll
  static void stop() throws IOException {
    proxy.close();
  }

  private static Map<String, String> variables() {
    return proxy.variables(CompanyProxy.PASSWORD);
  }

  /** What doctor says, by part. */
  private static Map<String, String> doctor(
      String yaml, Sandbox sandbox, Map<String, String> variables) throws IOException {
    Path file = Files.writeString(sandbox.configuration().resolveSibling("proxied.yml"), yaml);
    String said =
        Cli.run(List.of("doctor", "--json", "--config", file.toString()), variables).text();
    assertThat(said).startsWith("{").doesNotContain(variables.get("PROXY_PASSWORD"));
    return Json.read(said, JsonNode.class)
        .path("checks")
        .valueStream()
        .collect(
            Collectors.toMap(
                check -> check.path("part").asText(),
                check ->
                    check.path("condition").asText()
                        + ": "
                        + check.path("text").asText()
                        + "; "
                        + check.path("mend").asText(),
                (first, _) -> first));
  }

  @Test
  void doctorGoesEachClientsWayAndSaysWhichItIsAndWhereItEnds(Sandbox sandbox) throws IOException {
    List<String> parts =
        List.of(
            "accounts.prod",
            "alerts.topic.topics",
            "api.clients.ci.callback",
            "api.issuers.company",
            "clusters.prod-a",
            "incidents.summary-model",
            "pager.api",
            "systems.alerts");
    String way = "through the proxy http://127.0.0.1:" + proxy.port();
    int effects = sandbox.systems().effects().effects().size();
    try (SandboxBehindProxy behind = new SandboxBehindProxy(sandbox, proxy, folder)) {
      Map<String, String> found = doctor(behind.yaml, sandbox, variables());
      assertThat(parts)
          .allSatisfy(part ->
              assertThat(found.get(part))
                  .as("%s of %s", part, found)
                  .startsWith("good")
                  .contains(way));
      assertThat(found.get("slack.app-token")).startsWith("good").contains("was opened", way);
      assertThat(proxy.tunnelled()).containsAll(SandboxBehindProxy.SERVERS);
      assertThat(behind.asked).containsOnly("HEAD /");
      assertThat(sandbox.systems().effects().effects()).hasSize(effects);

      Map<String, String> wrong = new TreeMap<>(proxy.variables("not-the-password"));
      wrong.put("TASUKI_OUTBOUND_NO_PROXY", sandbox.temporalAddress());
      Map<String, String> refused = doctor(behind.yaml, sandbox, wrong);
      assertThat(parts)
          .allSatisfy(part ->
              assertThat(refused.get(part))
                  .as("%s of %s", part, refused)
                  .startsWith("degraded")
                  .contains("the proxy refused the login"));
      assertThat(found.get("outbound.proxy")).startsWith("good");
      assertThat(refused.get("outbound.proxy")).startsWith("degraded: the proxy refused the login");
      assertThat(List.of("accounts.prod", "clusters.prod-a", "systems.alerts"))
          .allSatisfy(part ->
              assertThat(refused.get(part))
                  .contains("outbound.proxy-password")
                  .doesNotContain("check that it runs", "fix its credentials"));
      assertThat(refused.get("slack.bot-token")).contains("the proxy refused the login");
    }
  }

  @Test
  void theCommandLineReachesTheStarterAndExplainsARefusal(Sandbox sandbox) throws IOException {
    List<String> runs =
        List.of(
            "locks",
            "--server",
            proxy.https("starter", sandbox.starterUrl()),
            "--credentials",
            sandbox.tokenFile(DemoPerson.TARO).toString());
    Cli.Said refused = Cli.run(runs, proxy.variables("not-the-password"));
    assertThat(refused.text())
        .contains("the proxy refused the login")
        .doesNotContain("not-the-password");
    assertThat(proxy.tunnelled()).doesNotContain("starter");
    Cli.Said said = Cli.run(runs, variables());
    assertThat(said.code()).as(said.text()).isZero();
    assertThat(proxy.tunnelled()).contains("starter");
  }

  /** Tinyproxy answers a wrong password with 401, as a server does. */
  @Test
  void withoutTlsTheProxysRefusalIsToldFromTheServers() throws Exception {
    try (LoopbackHttp server =
        LoopbackHttp.start(0, _ -> Optional.of(LoopbackHttp.Response.text(401, "bad token")))) {
      TasukiConfiguration configuration =
          read("systems: { metrics: { kind: prometheus, url: '%s' } }".formatted(server.url()));
      Outbound right = Outbound.of(configuration.outbound(), Secrets.of(variables()));
      Outbound wrong =
          Outbound.of(configuration.outbound(), Secrets.of(proxy.variables("not-the-password")));

      assertThatThrownBy(() -> askSystem(configuration, right))
          .hasMessageContaining("the system \"metrics\" denies the request");
      assertThatThrownBy(() -> askSystem(configuration, wrong))
          .hasMessageContainingAll("the proxy refused the login", "outbound.proxy-password")
          .hasMessageNotContaining("its credential");

      HttpRequest request = HttpRequest.newBuilder(URI.create(server.url())).build();
      try (HttpClient accepted = right.http(Duration.ofMinutes(1));
          HttpClient refused = wrong.http(Duration.ofMinutes(1))) {
        assertThat(accepted.send(request, BodyHandlers.ofString()).body()).isEqualTo("bad token");
        assertThatThrownBy(() -> refused.send(request, BodyHandlers.ofString()))
            .hasMessage("the proxy refused the login");
      }
    }
  }

  private static void askSystem(TasukiConfiguration configuration, Outbound outbound) {
    Systems systems =
        new Systems(
            new NamedSystems(configuration.systems().byName(), true),
            Secrets.of(Map.of())::find,
            outbound);
    var _ =
        systems
            .client(configuration.systems().of(SystemKind.PROMETHEUS).getFirst())
            .request("GET", "api")
            .read();
  }

  private static TasukiConfiguration read(String yaml) throws IOException {
    var loaded =
        ConfigurationReader.read(
            Files.writeString(folder.resolve("tasuki.yml"), yaml), new TreeMap<>(variables()));
    return loaded.configuration().orElseThrow(() -> new AssertionError(loaded.text()));
  }

  @Test
  void aWebSocketToAClusterIsTunnelledAsExecNeedsIt() throws IOException {
    // Any server of WebSockets will do.
    try (FakeSlack slack =
        FakeSlack.start(
            new FakeSlack.Options(
                0, "xoxb-a", "T0", "C0", "ops", "secret", List.of(), Clock.systemUTC()))) {
      assertThat(greetingOfCluster(slack.socket().localUrl())).contains("hello");
    }
    assertThat(proxy.tunnelled()).contains("websocket");
  }

  private static String greetingOfCluster(String socket) throws IOException {
    String server = proxy.https("websocket", socket);
    TasukiConfiguration configuration =
        read(
            "clusters: { a: { environment: staging, region: ap-northeast-1, eks: { cluster: a }, endpoint: '%s', certificate-authority: '%s' } }"
                .formatted(server, proxy.authority()));
    CompletableFuture<String> first = new CompletableFuture<>();
    try (ConfiguredClusters clusters =
        new ConfiguredClusters(
            configuration.clusters(),
            (_, _) -> new EksTokens.Token("any", Instant.MAX),
            Outbound.of(configuration.outbound(), Secrets.of(variables())))) {
      var _ =
          clusters
              .of("a", Identity.READ)
              .getHttpClient()
              .newWebSocketBuilder()
              .uri(URI.create(server + URI.create(socket).getPath()))
              .buildAsync(
                  new WebSocket.Listener() {
                    @Override
                    public void onMessage(WebSocket from, String text) {
                      first.complete(text);
                    }
                  })
              .join();
      return first.join();
    }
  }

  @Test
  void theJournalsBucketIsReachedThroughIt() throws IOException {
    try (LoopbackHttp s3 =
        LoopbackHttp.start(0, _ -> Optional.of(LoopbackHttp.Response.text(200, "stored")))) {
      TasukiConfiguration configuration =
          read(
              """
              journal:
                s3: { bucket: audit, region: ap-northeast-1, retain-days: 1, endpoint: "%s",
                      access-key-id: "env:PROXY_PASSWORD", secret-access-key: "env:PROXY_PASSWORD" }
              """
                  .formatted(proxy.https("s3", s3.url())));
      try (JournalStore store =
          Journals.store(
              configuration.journal().orElseThrow().location(), Secrets.of(variables()))) {
        assertThat(store.read("any").orElseThrow()).asString().isEqualTo("stored");
      }
      assertThat(proxy.tunnelled()).contains("s3");
    }
  }

  @Test
  void aPluginsClientsGoThroughIt() throws IOException {
    PluginJars.compiled(
        folder.resolve("plugins/own.jar"),
        """
        package example;
        import dev.tasuki.sdk.*;
        import java.net.URI;
        import java.net.http.HttpRequest;
        @Action(name = "own.get", summary = "Reads.", target = Action.Target.CLUSTER)
        public class Get implements Read<Get.In, Get.Out> {
          public record In() {}
          public record Out(Json service, Json cluster, String kubeconfig) {}
          public Out read(In in, Context c) throws Exception {
            return new Out(
                c.send(HttpRequest.newBuilder(URI.create(c.setting("url")))),
                c.kubernetes().send(HttpRequest.newBuilder(c.kubernetes().server())),
                c.kubernetes().kubeconfig());
          }
        }
        """);
    try (LoopbackHttp server =
        LoopbackHttp.start(0, _ -> Optional.of(LoopbackHttp.Response.text(200, "7")))) {
      TasukiConfiguration configuration =
          read(
              """
              plugins: { folder: plugins, own: { settings: { url: "%s" } } }
              clusters: { a: { region: ap-northeast-1, eks: { cluster: a }, endpoint: "%s", certificate-authority: "%s" } }
              """
                  .formatted(
                      proxy.https("flags", server.url()),
                      proxy.https("own-cluster", server.url()),
                      proxy.authority()));

      assertThat(readByPlugin(configuration, CompanyProxy.PASSWORD))
          .contains("service=7", "cluster=7", "proxy-url")
          .doesNotContain(CompanyProxy.PASSWORD);
      assertThat(proxy.tunnelled()).contains("flags", "own-cluster");
      assertThatThrownBy(() -> readByPlugin(configuration, "not-the-password"))
          .hasMessageContaining("the proxy refused the login");
    }
  }

  private static String readByPlugin(TasukiConfiguration configuration, String password) {
    Secrets secrets = Secrets.of(proxy.variables(password));
    Outbound outbound = Outbound.of(configuration.outbound(), secrets);
    try (LoadedPlugins plugins = LoadedPlugins.load(configuration.ownActions());
        ConfiguredClusters clusters =
            new ConfiguredClusters(
                configuration.clusters(),
                (_, _) -> new EksTokens.Token("any", Instant.MAX),
                outbound)) {
      return new HandlerList(
              plugins.handlers(new ContextSources(clusters, SdkCalls.NONE, outbound, secrets)),
              Set.of())
          .of(configuration.ownActions().all().getFirst().contract())
          .act(
              new DeclaredInput(new TreeMap<>()),
              ReadingAttempt.on(new Target("a", "cluster", "", "", "test", "")))
          .output()
          .toString();
    }
  }

  /** Every endpoint that the SDK may ask is this one, on the loopback interface. */
  private static Optional<LoopbackHttp.Response> credentials(LoopbackHttp.Request request) {
    Instant expires = Instant.now().plusSeconds(7200).truncatedTo(ChronoUnit.SECONDS);
    String json =
        "{\"Code\":\"Success\",\"AccessKeyId\":\"%s\",\"SecretAccessKey\":\"s\",\"Token\":\"t\",\"Expiration\":\"%s\"}";
    String text =
        switch (request.path()) {
          case "/v1/credentials" -> json.formatted("OF-THE-POD", expires);
          case "/latest/api/token", "/latest/meta-data/iam/security-credentials/" -> "node";
          case "/latest/meta-data/iam/security-credentials/node" ->
              json.formatted("OF-THE-INSTANCE", expires);
          default ->
              """
              <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
              <AccessKeyId>OF-STS</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>t</SessionToken>
              <Expiration>%s</Expiration></Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
              """
                  .formatted(expires);
        };
    return Optional.of(LoopbackHttp.Response.text(200, text));
  }

  private static String identity(String local, String sts, Map<String, String> more) {
    ProcessBuilder java =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin/java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-Duser.home=" + folder,
            "-cp",
            System.getProperty("java.class.path"),
            AwsIdentity.class.getName());
    java.environment().clear();
    java.environment().putAll(variables());
    java.environment().putAll(more);
    java.environment().put("HTTP_PROXY", "http://127.0.0.1:" + proxy.port());
    java.environment().put("AWS_REGION", "ap-northeast-1");
    java.environment().put("AWS_EC2_METADATA_SERVICE_ENDPOINT", local);
    java.environment().put("AWS_ENDPOINT_URL_STS", sts);
    return ProgramOutput.of(java).ofSuccess();
  }

  @Test
  void theCredentialChainAsksStsThroughItAndLocalEndpointsDirectly() throws IOException {
    try (LoopbackHttp local = LoopbackHttp.start(0, ProxyIT::credentials)) {
      String sts = proxy.https("sts", local.url());
      assertThat(identity(local.url(), sts, Map.of())).contains("OF-THE-INSTANCE");
      assertThat(
              identity(
                  local.url(),
                  sts,
                  Map.of("AWS_CONTAINER_CREDENTIALS_FULL_URI", local.url() + "/v1/credentials")))
          .contains("OF-THE-POD");
      assertThat(proxy.log()).doesNotContain("127.0.0.1:" + local.port());
      Map<String, String> serviceAccount =
          Map.of(
              "AWS_ROLE_ARN",
              "arn:aws:iam::123456789012:role/worker",
              "AWS_WEB_IDENTITY_TOKEN_FILE",
              Files.writeString(folder.resolve("jwt"), "a.b.c").toString());
      assertThat(identity(local.url(), sts, serviceAccount)).contains("OF-STS");
      assertThat(proxy.tunnelled()).contains("sts");
    }
  }
}
