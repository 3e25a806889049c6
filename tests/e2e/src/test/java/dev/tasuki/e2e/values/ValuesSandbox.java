package dev.tasuki.e2e.values;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.tasuki.e2e.Cli;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.harness.ssh.SshHost;
import dev.tasuki.harness.ssh.SshHosts;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.kubernetes.FakeKubernetes;
import dev.tasuki.testing.PluginJars;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A sandbox with a system of each kind, which gives values and records those that it gets. */
final class ValuesSandbox implements AutoCloseable {
  static final DemoPerson AGENT = new DemoPerson("api:holmes", "", "token-of-holmes");

  /** So few events make a history long that each run continues before it reaches its exits. */
  private static final int LONG_HISTORY = 24;

  private static final String PLUGIN =
      """
      package values;
      import dev.tasuki.sdk.*;
      import java.nio.file.*;
      @Action(name = "values.%1$s", summary = "Passes a value on."%3$s)
      public final class Do%1$s implements %2$s<Do%1$s.Input, Do%1$s.Output> {
        public record Input(%4$s) {}
        public record Output(Json value) {}
        %5$s
      }
      """;

  final Sandbox sandbox;
  final SshHost web;
  final Path pluginFiles;

  /** The bodies that the HTTP system has, by name. */
  final Map<String, String> bodies = new ConcurrentHashMap<>();

  private final SshHosts hosts;
  private final HttpServer api;

  ValuesSandbox(Path folder) throws IOException {
    hosts = new SshHosts(folder.resolve("hosts"));
    web = hosts.start("web");
    api = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    api.createContext("/values/", this::answer);
    api.start();
    pluginFiles = Files.createDirectory(folder.resolve("values"));
    sandbox =
        TestingTasuki.prepare(
            SandboxOptions.quiet(TestingTasuki.home(), TestingTasuki.newFolder("values"))
                .withHistory(LONG_HISTORY));
  }

  void start(Path folder) throws IOException {
    Path runbooks = Files.createDirectory(folder.resolve("runbooks"));
    ValuesRunbooks.write(runbooks, LocalTime.now(ZoneOffset.UTC).minusMinutes(2));
    Path plugins = plugin(folder.resolve("plugins/values.jar")).resolveSibling("");
    sandbox.configure(yaml -> configured(yaml, runbooks, plugins));
    // The check names the digest of the script that reads before any gate.
    String digest = errors().replaceFirst("(?s).*?(\"sha256:\\w+\").*", "$1");
    sandbox.configure(yaml -> yaml.replace("ungated: []", "ungated: [" + digest + "]"));
    assertThat(errors()).isEmpty();

    giveAnswers();
    sandbox.slack().fake().waitLonger();
    sandbox.startApplications();
  }

  private String errors() {
    return Cli.run(List.of("check", "--config", sandbox.configuration().toString()))
        .text()
        .lines()
        .filter(line -> line.contains("error["))
        .collect(Collectors.joining("\n"));
  }

  private String configured(String yaml, Path runbooks, Path plugins) {
    Path token = sandbox.folder().resolve("secrets/alert-token");
    return yaml.replace("runbooks: []", "runbooks: [" + Json.write(runbooks.toString()) + "]")
            .replace("shipped: [node-replace]", "shipped: []")
            .replace(
                "  may:\n",
                "  may:\n    - { verbs: [execute], who: [\"schedule:pass-on\", \"alert:events\"] }\n")
            .replace(
                "\nalerts:\n",
                "\nalerts:\n  events: { source: generic, tokens: [\"file:%s\"], targets: [prod-a], start: execute }\n"
                    .formatted(token))
            .replace(
                "\nsystems:\n",
                """

                systems:
                  api:
                    kind: http
                    url: http://127.0.0.1:%d
                    requests:
                      - { method: GET, path: "/values/{name}" }
                      - { method: PUT, path: "/values/{name}", risk: reversible }
                """
                    .formatted(api.getAddress().getPort()))
        + """
        console: { enabled: true }
        storms: { runs-per-hour: 100, loop-after: 20, settle: 0s }
        plugins: { folder: "%s", values: { settings: { folder: "%s" } } }
        api:
          clients:
            holmes:
              tokens: [{ hash: "%s", expires: 2999-01-01 }]
              runbooks: [pass-on, pass-on-back]
              targets: [prod-a]
              modes: [diagnose, execute]
              agent: {}
        runners:
          web:
            ssh: { hosts: ["%s"], known-hosts: "%s" }
            identities:
              deploy: { user: deploy, key: "file:%s" }
              look: { user: look, key: "file:%s", reads: true }
            runbooks: [pass-on, pass-on-back, pass-to-child, read-on, read-on-back]
            ungated: []
            targets: [prod-a]
        """
            .formatted(
                plugins,
                pluginFiles,
                Json.digestOfText(AGENT.token()),
                web.address(),
                hosts.knownHosts(),
                hosts.key("deploy"),
                hosts.key("look"));
  }

  private static Path plugin(Path jar) throws IOException {
    String read = "public Output read(Input in, Context context) throws Exception { %s }";
    String file = "Path.of(context.setting(\"folder\"), in.name())";
    return PluginJars.compiled(
        jar,
        PLUGIN.formatted(
            "get",
            "Read",
            "",
            "String name",
            read.formatted("return new Output(Json.parse(Files.readString(" + file + ")));")),
        PLUGIN.formatted(
            "echo",
            "Read",
            "",
            "Json value",
            read.formatted(
                """
                if (in.value().equals(Json.of("unset"))) { throw new Refusal("It is unset."); }
                return new Output(in.value());
                """)),
        PLUGIN.formatted(
            "put",
            "Change",
            ", risk = Risk.REVERSIBLE",
            "String name, Json value",
            """
            public Preview preview(Input in, Context context) { return Preview.of("Writes it."); }
            public Output apply(Input in, Context context) throws Exception {
              Files.writeString(%s, in.value().toString());
              return new Output(Json.of(true));
            }
            """
                .formatted(file)));
  }

  static ObjectNode answerOf(Entrance entrance) {
    return new GivenValues(entrance).answer();
  }

  private void giveAnswers() throws IOException {
    bodies.put("given", answerOf(Entrance.HTTP).toString());
    Files.writeString(pluginFiles.resolve("given"), answerOf(Entrance.PLUGIN).toString());
    ObjectNode script = answerOf(Entrance.SCRIPT);
    web.write(
        "/srv/outputs",
        "text0<<END\n%s\nEND\nwhole0=%s\nreal0=%s\nwords<<END\n%s\n \n%s\nEND\nall=%s\n"
            .formatted(
                script.get("text0").asText(),
                script.get("whole0"),
                script.get("real0"),
                script.at("/words/0").asText(),
                script.at("/words/1").asText(),
                script.without(List.of("text0", "whole0", "real0", "words"))));
    List<ObjectNode> objects = new ArrayList<>(cluster().objects());
    objects.add(revision("given").set("data", answerOf(Entrance.KUBERNETES)));
    Stream.of(Entrance.values()).forEach(entrance -> objects.add(revision(entrance.tag())));
    cluster().restore(objects);
    // The fake has templates of its own, which must not see those in the values.
    String tag = answerOf(Entrance.AWS).toString().replace("$", "\\u0024");
    sandbox
        .aws()
        .play(
            """
            answers:
              - { operation: "ec2:DescribeTags", answer: { Tags: [{ Key: given, Value: %s }] } }
              - { operation: "events:PutEvents", answer: { FailedEntryCount: 0 } }
            """
                .formatted(Json.write(tag)));
  }

  private static ObjectNode revision(String name) {
    return (ObjectNode)
        GivenValues.read(
            """
            { "apiVersion": "apps/v1", "kind": "ControllerRevision", "revision": 1,
              "metadata": { "namespace": "shop", "name": "%1$s", "uid": "%1$s", "resourceVersion": "1" } }
            """
                .formatted(name));
  }

  FakeKubernetes cluster() {
    return (FakeKubernetes) sandbox.kubernetes();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String name = exchange.getRequestURI().getPath().substring("/values/".length());
      if (exchange.getRequestMethod().equals("PUT")) {
        bodies.put(name, new String(exchange.getRequestBody().readAllBytes(), UTF_8));
        exchange.sendResponseHeaders(204, -1);
        return;
      }
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(bodies.getOrDefault(name, "{}").getBytes(UTF_8));
    }
  }

  /** Posts a CloudEvent. */
  StarterApi.Answer alert(String name, JsonNode detail) {
    String event =
        """
        { "specversion": "1.0", "source": "test", "type": "%s", "id": "%s", "data": %s }
        """
            .formatted(name, UUID.randomUUID(), detail);
    return sandbox
        .api()
        .insist(
            Duration.ofMinutes(2),
            () -> sandbox.api().postAlert("events", sandbox.alertToken(), event));
  }

  @Override
  public void close() {
    sandbox.close();
    api.stop(0);
    hosts.close();
  }
}
