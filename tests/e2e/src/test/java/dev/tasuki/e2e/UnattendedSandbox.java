package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.hash.Hashing;
import com.google.protobuf.util.Timestamps;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.protocol.api.RunStateChange;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.runbook.library.Bundle;
import dev.tasuki.runbook.library.BundleFile;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.fake.Content;
import dev.tasuki.sandbox.fake.LoopbackHttp;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.history.HistoryProtection;
import dev.tasuki.workflows.run.TaskQueues;
import io.temporal.api.workflowservice.v1.ListScheduleMatchingTimesRequest;
import io.temporal.client.WorkflowClient;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.client.schedules.Schedule;
import io.temporal.client.schedules.ScheduleActionStartWorkflow;
import io.temporal.client.schedules.ScheduleSpec;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A sandbox with schedules in a bundle, a nightly readiness, an OpenID provider, and a client that
 * is called back.
 */
final class UnattendedSandbox implements AutoCloseable {
  static final DemoPerson DEPLOYER = new DemoPerson("api:deployer", "", "the-deployers-token");
  static final String SECRET = "the-secret-of-call-backs";

  final FakeIssuer issuer = new FakeIssuer();
  final List<LoopbackHttp.Request> taken = new CopyOnWriteArrayList<>();
  final List<LoopbackHttp.Request> turnedAway = new CopyOnWriteArrayList<>();
  final List<String> googleChat = new CopyOnWriteArrayList<>();
  final AtomicBoolean receiving = new AtomicBoolean(true);
  final Sandbox sandbox;

  /** Of somebody who may write to the namespace, and has no key. */
  final WorkflowServiceStubs temporal;

  private final LoopbackHttp receiver = LoopbackHttp.start(0, this::receive);
  private final SigningKeys reviewer = SigningKeys.make("reviewer");
  private final LocalTime past =
      LocalTime.now(ZoneOffset.UTC).minusMinutes(10).truncatedTo(ChronoUnit.MINUTES);
  private final Path folder;

  UnattendedSandbox(Path folder) throws IOException {
    this.folder = folder;
    sandbox =
        TestingTasuki.prepare(
            SandboxOptions.quiet(TestingTasuki.home(), folder.resolve("sandbox")).withHistory(40));
    temporal =
        WorkflowServiceStubs.newServiceStubs(
            WorkflowServiceStubsOptions.newBuilder()
                .setSystemInfoTimeout(Duration.ofMinutes(1))
                .setTarget(sandbox.temporalAddress())
                .build());
    Path secret = Files.writeString(Files.createTempFile(folder, "secret", ""), SECRET);
    Path webhook =
        Files.writeString(Files.createTempFile(folder, "webhook", ""), receiver.url() + "/chat");
    Files.writeString(
        sandbox.configuration(),
        Files.readString(sandbox.configuration())
                .replace(
                    "\nsystems:\n",
                    "\nsystems:\n  space: { kind: google-chat, webhook: \"file:"
                        + webhook
                        + "\" }\n")
                .replace(
                    "runbooks: []",
                    "runbooks: { bundle: "
                        + Json.write(pack("in-force", text -> text).toString())
                        + " }")
                .replace(
                    "\nkeys:\n",
                    "\nkeys:\n  reviewing: [{ id: reviewer, public: \""
                        + reviewer.publicText()
                        + "\" }]\n")
                .replace("  groups:\n", "  groups:\n    \"@dba\": []\n    \"@dev\": [jiro]\n")
                .replace(
                    "  may:\n",
                    """
                      may:
                        - { verbs: [execute], who: ["schedule:aside", "schedule:grow"] }
                        - { verbs: [view], who: ["@sre-oncall"] }
                        - { verbs: [view], runbooks: [look], who: [jiro] }
                    """)
            + resource("tasuki.yml")
                .formatted(
                    issuer.url(),
                    Json.digestOfText(DEPLOYER.token()),
                    receiver.url(),
                    secret,
                    past,
                    node(0)));
  }

  static String resource(String name) throws IOException {
    return Files.readString(
        TestingTasuki.home().resolve("tests/e2e/src/test/resources/unattended").resolve(name));
  }

  String node(int index) {
    return sandbox.kubernetes().nodes().get(index).at("/metadata/name").asText();
  }

  /** Writes a bundle of the runbooks, each edited. */
  Path pack(String name, UnaryOperator<String> edit) throws IOException {
    SortedMap<String, String> files = new TreeMap<>();
    for (String file :
        List.of("look.yaml", "aside.yaml", "grow.yaml", "ask-name.yaml", "ask-dba.yaml")) {
      files.put(
          file,
          edit.apply(resource(file))
              .replace("TEN_MINUTES_AGO", past.getMinute() + " " + past.getHour() + " * * *")
              .replace("SOME_NODE", node(1)));
    }
    return Files.writeString(
        folder.resolve(name + ".bundle"),
        BundleFile.write(
            Bundle.of("3f2a9c1", Instant.now().truncatedTo(ChronoUnit.SECONDS), files),
            reviewer.signer()));
  }

  private Optional<LoopbackHttp.Response> receive(LoopbackHttp.Request request) {
    if (request.path().equals("/chat")) {
      googleChat.add(request.body().text());
      return Optional.of(LoopbackHttp.Response.json(200, Map.of()));
    }
    boolean takes = receiving.get();
    (takes ? taken : turnedAway).add(request);
    return Optional.of(new LoopbackHttp.Response(takes ? 200 : 503, "text/plain", Content.of(".")));
  }

  /** The call-backs of a run, each once, with their signatures checked. */
  List<RunStateChange> calledBack(String run) {
    for (LoopbackHttp.Request one : taken) {
      String signed =
          String.join(
              ".", one.header("webhook-id"), one.header("webhook-timestamp"), one.body().text());
      assertThat(one.header("webhook-signature"))
          .isEqualTo(
              "v1,"
                  + Base64.getEncoder()
                      .encodeToString(
                          Hashing.hmacSha256(SECRET.getBytes(StandardCharsets.UTF_8))
                              .hashString(signed, StandardCharsets.UTF_8)
                              .asBytes()));
    }
    return taken.stream()
        .map(one -> Json.read(one.body().text(), RunStateChange.class))
        .filter(one -> one.run().equals(run))
        .distinct()
        .toList();
  }

  StarterApi.Answer get(String person, String path) {
    return sandbox.api().get("/api/v1/" + path, sandbox.person(person));
  }

  List<ScheduleSummary> schedules() {
    return List.of(Json.read(get("hanako", "schedules").body(), ScheduleSummary[].class));
  }

  List<RunSummary> runsOf(String requester) {
    return List.of(Json.read(get("hanako", "runs?person=" + requester).body(), RunSummary[].class));
  }

  /** Starts what a schedule would start, with an input of one's choice; the run that came of it. */
  String wake(String schedule) {
    return wake(schedule, Instant.parse("2031-01-01T00:00:00Z"));
  }

  String wake(String schedule, Instant time) {
    WorkflowStub stub =
        WorkflowClient.newInstance(temporal)
            .newUntypedWorkflowStub(
                "tasuki-schedule",
                WorkflowOptions.newBuilder()
                    .setTaskQueue(TaskQueues.STARTER)
                    .setWorkflowId("tasuki-schedule:" + schedule + "-" + time)
                    .build());
    stub.start(
        Map.of("runbook", "node-replace", "mode", "execute", "parameters", Map.of("word", "mine")));
    TasukiConfiguration configuration =
        ConfigurationReader.read(sandbox.configuration(), new TreeMap<>())
            .configuration()
            .orElseThrow();
    return WorkflowClient.newInstance(
            temporal,
            HistoryProtection.of(
                    configuration,
                    Secrets.ofThisProcess(),
                    configuration.evidence().folder().map(PayloadFolder::new),
                    (_, _) -> {})
                .clientOptions()
                .build())
        .newUntypedWorkflowStub(stub.getOptions().orElseThrow().getWorkflowId())
        .getResult(String.class);
  }

  static <T> T await(Supplier<T> ask, Predicate<T> wanted) {
    AtomicReference<T> last = new AtomicReference<>(ask.get());
    boolean came =
        Await.until(Duration.ofMinutes(3), () -> wanted.test(last.updateAndGet(_ -> ask.get())));
    assertThat(came).as("waited in vain; last: %s", last).isTrue();
    return Objects.requireNonNull(last.get());
  }

  @Override
  public void close() {
    temporal.shutdownNow();
    sandbox.close();
    receiver.close();
    issuer.close();
  }

  void awaitKept() {
    var _ =
        await(
            this::schedules,
            all -> all.stream().noneMatch(one -> one.state() == ScheduleSummary.State.PENDING));
  }

  /** Each schedule of the runbooks has a zone of its own. */
  ScheduleSummary in(String zone) {
    return schedules().stream().filter(one -> one.zone().equals(zone)).findFirst().orElseThrow();
  }

  RunView view(String run) {
    return Json.read(
            await(() -> get("hanako", "runs/" + run), answer -> answer.status() != 503).body(),
            RunPage.class)
        .view();
  }

  StarterApi.Answer post(DemoPerson who, String path, Object body) {
    return sandbox.api().post("/api/v1/" + path, who, Json.write(body));
  }

  List<String> said(String beginning) {
    return sandbox.slack().fake().messages().stream()
        .filter(one -> one.text().contains(beginning))
        .map(one -> Json.write(one.blocks()))
        .toList();
  }

  /** The Slack message about a schedule, once Slack and Google Chat have exactly one each. */
  String toldOnce(String zone, String title) {
    String id = in(zone).id();
    Predicate<String> fits = text -> text.contains(id) && text.contains(title);
    assertThat(await(() -> googleChat, all -> all.stream().anyMatch(fits)))
        .filteredOn(fits)
        .hasSize(1);
    List<String> inSlack =
        await(() -> said(title).stream().filter(fits).toList(), all -> !all.isEmpty());
    assertThat(inSlack).hasSize(1);
    return inSlack.getFirst();
  }

  /** When Temporal would wake the starter. */
  Stream<Instant> wakings(String id, Instant from, Instant to) {
    ListScheduleMatchingTimesRequest request =
        ListScheduleMatchingTimesRequest.newBuilder()
            .setNamespace("default")
            .setScheduleId(id)
            .setStartTime(Timestamps.fromMillis(from.toEpochMilli()))
            .setEndTime(Timestamps.fromMillis(to.toEpochMilli()))
            .build();
    return temporal.blockingStub().listScheduleMatchingTimes(request).getStartTimeList().stream()
        .map(at -> Instant.ofEpochSecond(at.getSeconds()));
  }

  /** One that would start a runbook by itself. */
  static Schedule forged() {
    return Schedule.newBuilder()
        .setSpec(ScheduleSpec.newBuilder().build())
        .setAction(
            ScheduleActionStartWorkflow.newBuilder()
                .setWorkflowType("node-replace")
                .setOptions(
                    WorkflowOptions.newBuilder()
                        .setWorkflowId("mine")
                        .setTaskQueue(TaskQueues.DEFAULT)
                        .build())
                .build())
        .build();
  }
}
