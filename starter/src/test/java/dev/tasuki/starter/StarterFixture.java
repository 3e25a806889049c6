package dev.tasuki.starter;

import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.configuration.LiveSettings;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.TelemetrySettings;
import dev.tasuki.configuration.WorkerSettings;
import dev.tasuki.configuration.alert.AlertSettings;
import dev.tasuki.configuration.alert.Integration;
import dev.tasuki.configuration.incident.IncidentSettings;
import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.configuration.outbound.OutboundSettings;
import dev.tasuki.configuration.plugin.OwnActions;
import dev.tasuki.configuration.policy.Allowance;
import dev.tasuki.configuration.policy.ApiSettings;
import dev.tasuki.configuration.policy.Group;
import dev.tasuki.configuration.policy.Member;
import dev.tasuki.configuration.policy.People;
import dev.tasuki.configuration.policy.Policy;
import dev.tasuki.configuration.policy.SlackConfiguration;
import dev.tasuki.configuration.policy.Token;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.configuration.systems.NamedSystems;
import dev.tasuki.configuration.systems.ProbeSettings;
import dev.tasuki.configuration.targets.ClusterAccess;
import dev.tasuki.configuration.targets.ClusterSettings;
import dev.tasuki.configuration.targets.PodWork;
import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.runs.breaker.StormLimits;
import dev.tasuki.runs.breaker.Storms;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.view.RunAttribute;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.breaker.BreakersOfTarget;
import dev.tasuki.workflows.history.HistoryProtection;
import dev.tasuki.workflows.incident.LedIncident;
import dev.tasuki.workflows.memory.MemoryWorkflow;
import dev.tasuki.workflows.memory.NoticeMemory;
import dev.tasuki.workflows.namespace.NamespaceAttributes;
import dev.tasuki.workflows.oncall.OnCallOfNamespace;
import dev.tasuki.workflows.pause.SwitchesOfNamespace;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.operatorservice.v1.AddSearchAttributesRequest;
import io.temporal.api.workflowservice.v1.GetWorkflowExecutionHistoryRequest;
import io.temporal.api.workflowservice.v1.ListOpenWorkflowExecutionsRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.serviceclient.OperatorServiceStubs;
import io.temporal.serviceclient.OperatorServiceStubsOptions;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import io.temporal.testserver.TestServer;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerFactoryOptions;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A starter on the in-JVM Temporal server, with a worker that runs {@link RecordingRun}. */
final class StarterFixture implements AutoCloseable {
  static final Instant NOW = Instant.parse("2026-11-22T12:00:00Z");
  static final SigningKeys KEYS = SigningKeys.make("starter-1");
  static final String ALERT_TOKEN = "alert-token-1";
  static final String ALICE = "alice-token";
  static final String BOB_IN_NO_GROUP = "bob-token";
  static final String ERIN = "erin-token";
  static final String DAVE = "dave-token";
  static final String EXPIRED = "carol-token";

  /** Tests that post alerts beside each other are no storm. */
  static final Storms STORMS =
      new Storms(
          new StormLimits(100, Duration.ofHours(1), 2, Duration.ofMinutes(10)), new TreeMap<>());

  private final TestServer.PortBoundTestServer temporal;
  private final WorkflowServiceStubs stubs;
  private final WorkerFactory workers;
  private final StarterServer starter;
  private final TasukiConfiguration configuration;
  private final TasukiConfiguration beside;
  private final HttpClient http = HttpClient.newHttpClient();
  final WorkflowClient client;

  private StarterFixture(int temporalPort, boolean working, Storms storms, Runbooks runbooks) {
    temporal = TestServer.createPortBoundServer(temporalPort, true);
    String address = "127.0.0.1:" + temporalPort;
    registerAttributes(address);
    stubs =
        WorkflowServiceStubs.newServiceStubs(
            WorkflowServiceStubsOptions.newBuilder()
                .setSystemInfoTimeout(Duration.ofMinutes(1))
                .setTarget(address)
                .build());
    StarterStores.forget(address);
    TasukiConfiguration stores = StarterStores.read(address);
    HistoryProtection protection =
        HistoryProtection.of(
            stores,
            Secrets.of(Map.of()),
            stores.evidence().folder().map(PayloadFolder::new),
            (_, _) -> {});
    client = WorkflowClient.newInstance(stubs, protection.clientOptions().build());
    workers =
        WorkerFactory.newInstance(
            client,
            WorkerFactoryOptions.newBuilder()
                .setWorkerInterceptors(protection.workerInterceptors())
                .setShutdownCheckInterval(Duration.ofMillis(1))
                .build());
    Worker worker = workers.newWorker(TaskQueues.DEFAULT);
    worker.registerWorkflowImplementationTypes(RecordingRun.class, NoticeMemory.class);
    SwitchesOfNamespace.register(worker, KEYS.verifier(), Locale.ENGLISH);
    OnCallOfNamespace.register(worker, KEYS.verifier());
    BreakersOfTarget.register(worker, KEYS.verifier(), Locale.ENGLISH);
    LedIncident.register(worker, KEYS.verifier(), LedIncident.LONGEST_HISTORY);
    if (working) {
      workers.start();
    }
    configuration = configuration(address, storms, Optional.empty(), OutboundSettings.UNSET);
    beside = configuration(address, storms, Optional.empty(), OutboundSettings.UNSET);
    starter = start(configuration, runbooks);
  }

  static StarterFixture withWorker() {
    return withWorker(STORMS);
  }

  static StarterFixture withWorker(Storms storms) {
    return new StarterFixture(Ports.free(), true, storms, new NodeReplace());
  }

  static StarterFixture withRunbooks(Runbooks runbooks) {
    return new StarterFixture(Ports.free(), true, STORMS, runbooks);
  }

  static StarterFixture withoutWorker() {
    return new StarterFixture(Ports.free(), false, STORMS, new NodeReplace());
  }

  static StarterServer start(TasukiConfiguration configuration) {
    return start(configuration, new NodeReplace());
  }

  private static StarterServer start(TasukiConfiguration configuration, Runbooks runbooks) {
    return StarterServer.start(
        configuration,
        Secrets.of(Map.of("ALERT_TOKEN", ALERT_TOKEN, "STARTER_KEY", KEYS.privateText())),
        runbooks,
        new Ticking());
  }

  /** Always the same day, and no moment twice. */
  private static final class Ticking extends Clock {
    private final AtomicLong millis = new AtomicLong(NOW.toEpochMilli());

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }

    @Override
    public Instant instant() {
      return Instant.ofEpochMilli(millis.getAndIncrement());
    }
  }

  TasukiConfiguration configuration() {
    return configuration;
  }

  /** Of a second starter at the same Temporal. */
  TasukiConfiguration beside() {
    return beside;
  }

  HttpResponse<String> get(String path, String token) {
    return send(configuration, HttpRequest.newBuilder().GET(), path, Optional.of(token));
  }

  HttpResponse<String> post(String path, String token, String body) {
    return post(path, Optional.of(token), body);
  }

  HttpResponse<String> post(String path, Optional<String> token, String body) {
    return send(
        configuration, HttpRequest.newBuilder().POST(BodyPublishers.ofString(body)), path, token);
  }

  HttpResponse<String> alert(String integration, String body) {
    return alert(configuration, integration, body);
  }

  /** Posts as a sender of alerts does: again, while a busy starter asks for that. */
  HttpResponse<String> alert(TasukiConfiguration at, String integration, String body) {
    HttpResponse<String> answer;
    int sent = 0;
    do {
      HttpRequest.Builder request = HttpRequest.newBuilder().POST(BodyPublishers.ofString(body));
      answer = send(at, request, "/alerts/" + integration, Optional.of(ALERT_TOKEN));
    } while (answer.statusCode() == 503 && ++sent < 5);
    return answer;
  }

  HttpResponse<String> send(
      TasukiConfiguration at, HttpRequest.Builder request, String path, Optional<String> token) {
    token.ifPresent(text -> request.header("Authorization", "Bearer " + text));
    URI uri = URI.create("http://127.0.0.1:" + at.starter().port() + path);
    return exchange(request.uri(uri).build());
  }

  /** Every route of this server, such as {@code GET /api/v1/runs/{id}}. */
  List<String> routes() {
    return starter.routes();
  }

  HttpResponse<String> manage(String path) {
    return manage(configuration, path);
  }

  HttpResponse<String> manage(TasukiConfiguration at, String path) {
    URI uri = URI.create("http://127.0.0.1:" + at.starter().managementPort() + path);
    return exchange(HttpRequest.newBuilder(uri).build());
  }

  private HttpResponse<String> exchange(HttpRequest request) {
    return http.sendAsync(request, BodyHandlers.ofString()).join();
  }

  /** How many workflows Temporal has open, apart from what is remembered of alerts. */
  long openRuns() {
    return stubs
        .blockingStub()
        .listOpenWorkflowExecutions(
            ListOpenWorkflowExecutionsRequest.newBuilder().setNamespace("default").build())
        .getExecutionsList()
        .stream()
        .filter(open -> !open.getType().getName().equals(MemoryWorkflow.TYPE))
        .count();
  }

  /** The names of the signals in a run's history, in order. */
  List<String> signals(String id) {
    return stubs
        .blockingStub()
        .getWorkflowExecutionHistory(
            GetWorkflowExecutionHistoryRequest.newBuilder()
                .setNamespace("default")
                .setExecution(WorkflowExecution.newBuilder().setWorkflowId(id))
                .build())
        .getHistory()
        .getEventsList()
        .stream()
        .filter(HistoryEvent::hasWorkflowExecutionSignaledEventAttributes)
        .map(event -> event.getWorkflowExecutionSignaledEventAttributes().getSignalName())
        .toList();
  }

  static JsonNode json(HttpResponse<String> response) {
    return Json.read(response.body(), JsonNode.class);
  }

  static TasukiConfiguration configuration(String temporalAddress) {
    return configuration(temporalAddress, STORMS, Optional.empty(), OutboundSettings.UNSET);
  }

  static TasukiConfiguration configuration(String temporalAddress, SlackConfiguration slack) {
    return configuration(temporalAddress, STORMS, Optional.of(slack), OutboundSettings.UNSET);
  }

  static TasukiConfiguration configuration(String temporalAddress, OutboundSettings outbound) {
    return configuration(temporalAddress, STORMS, Optional.empty(), outbound);
  }

  private static TasukiConfiguration configuration(
      String temporalAddress,
      Storms storms,
      Optional<SlackConfiguration> slack,
      OutboundSettings outbound) {
    SortedMap<String, ClusterSettings> clusters = new TreeMap<>();
    for (String name : List.of("prod-a", "prod-b")) {
      clusters.put(
          name,
          new ClusterSettings(
              name,
              "production",
              "aws-prod",
              "eu-west-1",
              "@sre",
              ClusterAccess.of(new ClusterAccess.Login.Kubeconfig(List.of(), Optional.empty())),
              Optional.empty(),
              Optional.empty(),
              List.of(),
              Optional.empty()));
    }
    SortedMap<String, Member> members = new TreeMap<>();
    members.put("alice", member("alice", ALICE, LocalDate.of(2027, 1, 1)));
    members.put("bob", member("bob", BOB_IN_NO_GROUP, LocalDate.of(2027, 1, 1)));
    members.put("dave", member("dave", DAVE, LocalDate.of(2027, 1, 1)));
    members.put("erin", member("erin", ERIN, LocalDate.of(2027, 1, 1)));
    members.put("carol", member("carol", EXPIRED, LocalDate.of(2026, 11, 22)));
    SortedMap<String, Group> groups = new TreeMap<>();
    groups.put("@sre", new Group("@sre", List.of("alice", "carol", "erin")));
    groups.put("@dev", new Group("@dev", List.of("dave")));
    SortedMap<String, Integration> alerts = new TreeMap<>();
    alerts.put("am", integration("am", "execute"));
    alerts.put("am-without-rule", integration("am-without-rule", "execute"));
    alerts.put("am-careful", integration("am-careful", "diagnose"));
    TasukiConfiguration stores = StarterStores.read(temporalAddress);
    return new TasukiConfiguration(
        new TemporalSettings(temporalAddress, "default"),
        new TasukiConfiguration.Links("http://ui:8233/", "http://starter:8080"),
        List.<Path>of(),
        clusters,
        new TreeMap<>(),
        new TreeMap<>(),
        new LiveSettings(
            new LiveSettings.Sections(
                new People(members, groups),
                new Policy(
                    List.of(),
                    List.of(
                        new Allowance(
                            List.of("execute"),
                            List.of(),
                            List.of(),
                            List.of("@sre", "alert:am", "alert:am-careful")),
                        new Allowance(List.of("command"), List.of(), List.of(), List.of("@sre"))),
                    Optional.empty()),
                ApiSettings.NONE,
                IncidentSettings.DEFAULT,
                new LiveSettings.Starts(Optional.empty(), List.of(), List.of(), alerts),
                new TreeMap<>())),
        slack,
        "http://127.0.0.1:1",
        new WorkerSettings("127.0.0.1", Ports.free(), List.of("default"), Optional.empty(), 10),
        new TasukiConfiguration.Listen("127.0.0.1", Ports.free(), Ports.free()),
        stores.evidence(),
        stores.keys(),
        stores.journal(),
        Locale.ENGLISH,
        ZoneOffset.UTC,
        Optional.empty(),
        new TreeMap<>(),
        storms,
        Optional.empty(),
        PodWork.NONE,
        NamedSystems.NONE,
        ProbeSettings.NONE,
        outbound,
        Optional.empty(),
        List.of(),
        TelemetrySettings.NONE,
        new TreeMap<>(),
        OwnActions.NONE,
        new TreeMap<>(),
        Optional.empty());
  }

  private static Integration integration(String name, String start) {
    return new Integration(
        name,
        "alertmanager",
        List.of(new SecretReference("env:ALERT_TOKEN")),
        List.of("prod-a"),
        start,
        AlertSettings.NONE);
  }

  private static Member member(String name, String token, LocalDate expires) {
    return new Member(
        name, Optional.empty(), List.of(new Token(Json.digestOfText(token), expires)));
  }

  private static void registerAttributes(String address) {
    OperatorServiceStubs operator =
        OperatorServiceStubs.newServiceStubs(
            OperatorServiceStubsOptions.newBuilder()
                .setTarget(address)
                .validateAndBuildWithDefaults());
    AddSearchAttributesRequest.Builder request =
        AddSearchAttributesRequest.newBuilder().setNamespace("default");
    for (RunAttribute attribute : RunAttribute.values()) {
      request.putSearchAttributes(attribute.word(), NamespaceAttributes.typeOf(attribute));
    }
    operator.blockingStub().addSearchAttributes(request.build());
    operator.shutdownNow();
  }

  @Override
  public void close() {
    starter.close();
    workers.shutdownNow();
    workers.awaitTermination(5, TimeUnit.SECONDS);
    stubs.shutdownNow();
    temporal.close();
  }
}
