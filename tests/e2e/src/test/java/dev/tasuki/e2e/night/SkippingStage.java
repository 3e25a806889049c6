package dev.tasuki.e2e.night;

import static dev.tasuki.e2e.fixture.EmbeddedApplication.awaitReleased;

import com.google.protobuf.Empty;
import com.google.protobuf.Timestamp;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.Protections;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.e2e.HistoryLines;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.view.RunAttribute;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.kubernetes.FakeKubernetes;
import dev.tasuki.sandbox.kubernetes.KubernetesCluster;
import dev.tasuki.sandbox.kubernetes.Manifests;
import dev.tasuki.sandbox.slack.FakeSlack;
import dev.tasuki.sandbox.slack.SlackUser;
import dev.tasuki.sandbox.systems.FakeSystems;
import dev.tasuki.starter.StarterServer;
import dev.tasuki.starter.library.LibraryRunbooks;
import dev.tasuki.values.json.Json;
import dev.tasuki.worker.WorkerApplication;
import dev.tasuki.workflows.namespace.NamespaceAttributes;
import io.micronaut.context.ApplicationContext;
import io.temporal.api.operatorservice.v1.AddSearchAttributesRequest;
import io.temporal.api.operatorservice.v1.OperatorServiceGrpc;
import io.temporal.api.testservice.v1.TestServiceGrpc;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Worker, starter and a Temporal server that skips time, all in this process. Nothing can be killed
 * here: worker and starter are closed, and new ones know only what Temporal has.
 */
final class SkippingStage implements NightStage, AutoCloseable {
  static final String SECRET = "secret-of-the-night";

  private final int temporalPort = Ports.free();
  private final SkippingServer temporal = new SkippingServer(temporalPort);
  private final WorkflowServiceStubs stubs =
      WorkflowServiceStubs.newServiceStubs(
          WorkflowServiceStubsOptions.newBuilder()
              .setSystemInfoTimeout(Duration.ofMinutes(1))
              .setTarget("127.0.0.1:" + temporalPort)
              .build());
  private final TestServiceGrpc.TestServiceBlockingStub time =
      TestServiceGrpc.newBlockingStub(stubs.getRawChannel());
  private final Clock clock = ((InstantSource) this::now).withZone(ZoneOffset.UTC);
  private final List<DemoPerson> people =
      Stream.of(DemoPerson.HANAKO, DemoPerson.TARO, DemoPerson.JIRO)
          .map(name -> new DemoPerson(name, "U0" + name.toUpperCase(Locale.ROOT), name + "-token"))
          .toList();
  private final FakeSlack slack =
      FakeSlack.start(
          new FakeSlack.Options(
              0,
              SECRET,
              "T0NIGHT",
              "C0NIGHT",
              "ops",
              SECRET,
              people.stream()
                  .map(person -> new SlackUser(person.slackUser(), person.name()))
                  .toList(),
              clock));
  private final FakeSystems systems = new FakeSystems();
  private final FakeKubernetes kubernetes = FakeKubernetes.start(Ports.free());
  private final SigningKeys keys = SigningKeys.make("night");
  private final Secrets secrets =
      Secrets.of(Map.of("SECRET", SECRET, "SYSTEMS", systems.token(), "KEY", keys.privateText()));
  private final TasukiConfiguration configuration;
  private final LibraryRunbooks runbooks;
  private final StarterApi api;
  private ApplicationContext worker;
  private StarterServer starter;

  SkippingStage(Path folder) throws IOException {
    AddSearchAttributesRequest.Builder attributes =
        AddSearchAttributesRequest.newBuilder().setNamespace("default");
    for (RunAttribute attribute : RunAttribute.values()) {
      attributes.putSearchAttributes(attribute.word(), NamespaceAttributes.typeOf(attribute));
    }
    var _ =
        OperatorServiceGrpc.newBlockingStub(stubs.getRawChannel())
            .addSearchAttributes(attributes.build());
    for (int number = 1; number <= 6; number++) {
      kubernetes.addNode(Manifests.node("node-" + number, "eu-west-1a", "i-" + number));
    }
    kubernetes.addReplicaSet(Manifests.replicaSet("shop", "web", 8));
    configuration = configuration(folder);
    runbooks = LibraryRunbooks.load(configuration, Duration.ofDays(1));
    api = new StarterApi("http://127.0.0.1:" + configuration.starter().port());
    slack.connect(URI.create("http://127.0.0.1:" + configuration.starter().port()));
    slack.waitLonger();
    worker = worker();
    starter = StarterServer.start(configuration, secrets, runbooks, clock);
  }

  private TasukiConfiguration configuration(Path folder) throws IOException {
    Files.writeString(folder.resolve("kubeconfig"), kubernetes.kubeconfig("prod-a"));
    Files.writeString(
        Files.createDirectory(folder.resolve("services")).resolve("shop.yaml"),
        "kind: Component\nmetadata: { name: shop, annotations: { tasuki/tier: tier-1, tasuki/users: all customers } }\n");
    String members =
        people.stream()
            .map(it ->
                "%s: { mail: %1$s@example.com, slack-user: %s, tokens: [{ hash: \"%s\", expires: 2199-01-01 }] }"
                    .formatted(it.name(), it.slackUser(), Json.digestOfText(it.token())))
            .collect(Collectors.joining(", "));
    String yaml =
        """
        temporal: { address: "127.0.0.1:%d" }
        runbooks: [%s]
        clusters:
          prod-a: { owner: "@sre-oncall", kubeconfig: kubeconfig, context: prod-a, change: { context: prod-a-changes } }
        people:
          members: { %s }
          groups:
            %s
        policy:
          gates: [%s, %s]
          may: [{ verbs: [execute], who: ["@sre-oncall", "alert:main"] }]
        slack: { api: "%s", channel: C0NIGHT, team: T0NIGHT, bot-token: "env:SECRET", signing-secrets: ["env:SECRET"] }
        keys:
          signing: { id: night, key: "env:KEY" }
          verifying: [{ id: night, public: "%s" }]
        %s
        journal:
          folder: journal
          signing: { id: journal, key: "file:journal.key" }
          verifying: [{ id: journal, public: "%s" }]
        alerts: { main: { source: alertmanager, tokens: ["env:SECRET"], targets: [prod-a], start: execute } }
        evidence: { folder: evidence }
        worker: { management-port: %d }
        starter: { port: %d, management-port: %d }
        """
                .formatted(
                    temporalPort,
                    NightStage.runbooks(folder).getFileName(),
                    members,
                    GROUPS,
                    SEV1_GATES,
                    OTHER_GATES,
                    slack.api(),
                    keys.publicText(),
                    // A proof has the time of its writer, and this Temporal skips ahead of that.
                    HistoryLines.of(
                        folder, Instant.now().plus(Protections.INTRODUCTION), "history-1"),
                    journalKey(folder),
                    Ports.free(),
                    Ports.free(),
                    Ports.free())
            + NightStage.rules("5m", "slack, pager", "slack, pager")
            + systems.configuration("\"env:SYSTEMS\"")
            + "  services: { kind: service-files, folder: services }\n";
    Files.createDirectory(folder.resolve("evidence"));
    Loaded loaded =
        ConfigurationReader.read(
            Files.writeString(folder.resolve("tasuki.yml"), yaml), new TreeMap<>());
    return loaded.configuration().orElseThrow(() -> new AssertionError(loaded.text()));
  }

  /** Makes the journal's folder and key, and returns the public half. */
  private static String journalKey(Path folder) throws IOException {
    Files.createDirectory(folder.resolve("journal"));
    SigningKeys journal = SigningKeys.make("journal");
    Files.setPosixFilePermissions(
        Files.writeString(folder.resolve("journal.key"), journal.privateText()),
        PosixFilePermissions.fromString("rw-------"));
    return journal.publicText();
  }

  private ApplicationContext worker() {
    return WorkerApplication.start(configuration, secrets, keys.verifier(), System.err)
        .orElseThrow();
  }

  @Override
  public FakeSlack slack() {
    return slack;
  }

  @Override
  public FakeSystems systems() {
    return systems;
  }

  @Override
  public KubernetesCluster kubernetes() {
    return kubernetes;
  }

  @Override
  public StarterApi api() {
    return api;
  }

  @Override
  public DemoPerson person(String name) {
    return people.stream().filter(person -> person.name().equals(name)).findFirst().orElseThrow();
  }

  @Override
  public StarterApi.Answer alert(String body) {
    systems.alerted(body);
    return api.postAlert("main", SECRET, body);
  }

  @Override
  public Instant now() {
    Timestamp now = time.getCurrentTime(Empty.getDefaultInstance()).getTime();
    return Instant.ofEpochSecond(now.getSeconds(), now.getNanos());
  }

  @Override
  public void skip(Duration span) {
    temporal.skip(span);
  }

  @Override
  public void nudge() {
    temporal.nudge();
  }

  @Override
  public void crash(Runnable cutOff) {
    starter.close();
    cutOff.run();
    worker.close();
    temporal.forgetTasks();
    awaitReleased(configuration.worker().managementPort());
    awaitReleased(configuration.starter().port());
    awaitReleased(configuration.starter().managementPort());
    worker = worker();
    starter = StarterServer.start(configuration, secrets, runbooks, clock);
  }

  @Override
  public boolean isReal() {
    return false;
  }

  @Override
  public void close() {
    slack.close();
    systems.close();
    starter.close();
    worker.close();
    runbooks.close();
    kubernetes.close();
    stubs.shutdownNow();
    temporal.close();
  }
}
