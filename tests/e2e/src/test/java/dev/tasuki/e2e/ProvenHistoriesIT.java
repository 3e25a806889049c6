package dev.tasuki.e2e;

import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.util.JsonFormat;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.processes.Await;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.protocol.activity.ActivityNames;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.sandbox.DemoPerson;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.sandbox.StarterApi;
import dev.tasuki.sandbox.process.Application;
import dev.tasuki.values.json.Json;
import dev.tasuki.workflows.lock.LockWorkflow;
import dev.tasuki.workflows.payload.TasukiData;
import dev.tasuki.workflows.run.RunOperations;
import io.temporal.api.common.v1.Payload;
import io.temporal.api.common.v1.Payloads;
import io.temporal.api.history.v1.HistoryEvent;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs wait at a gate under a history key. While the worker is away, the sandbox's namespace,
 * database and payload store are written to, each for another run. Then everything starts again
 * with a new key, and with encryption.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ProvenHistoriesIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String DECODE = "/api/v1/codec/decode";
  private static final String CORDON = "kubernetes.cordon";
  private static final String REASON = "a customer has complained";

  @AutoClose private Sandbox sandbox;
  @AutoClose private Frontend temporal;
  private WrittenBySandbox files;
  private Iterator<String> nodes;

  /** The node that no run is to touch. */
  private Recovery other;

  private String honest;
  private String interpreted;
  private String editedAnswer;
  private String editedDecision;
  private String editedStore;
  private Path stored;
  private byte[] storedBytes;

  /** On a busy machine, a run misses a heartbeat and repeats its attempt, so there may be two. */
  private List<String> genuineIntents;

  @BeforeAll
  void parkRunsAndWriteBehindTheirBacks(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
      throws Exception {
    prepare(folder);
    sandbox.startAsProcess(Application.WORKER, Application.STARTER);
    honest = start();
    interpreted = start();
    editedAnswer = start();
    editedDecision = start();
    List<Path> earlier = storedValues();
    editedStore = start();
    stored = storedValues().stream().filter(not(earlier::contains)).findFirst().orElseThrow();
    Stream.of(honest, interpreted, editedAnswer, editedStore, editedDecision)
        .forEach(this::awaitParked);
    DecisionRequest approval = decision(honest, Verdict.APPROVE);
    DecisionRequest denial = decision(editedDecision, Verdict.DENY);

    sandbox.killWorker();
    genuineIntents = intents(interpreted);
    writeToNamespace();
    writeToPayloadStore();
    decide(honest, approval);
    decide(editedDecision, denial);
    sandbox.killStarter();
    sandbox.killTemporal();
    writeToDatabase();
    sandbox.startTemporal();
    HistoryLines.use(sandbox, Instant.EPOCH, "history-1", "history-2");
    sandbox.startApplications();
  }

  private void prepare(Path folder) throws IOException {
    sandbox =
        TestingTasuki.prepareWithOwnTemporal(
            SandboxOptions.quiet(TestingTasuki.home(), folder.resolve("sandbox")).withNodes(40));
    temporal = new Frontend(sandbox);
    files = new WrittenBySandbox(sandbox);
    nodes =
        sandbox.kubernetes().nodes().reversed().stream()
            .map(node -> node.at("/metadata/name").asText())
            .iterator();
    other = Recovery.of(sandbox, nodes.next());
    // So long that each start goes to the payload store.
    Files.writeString(
        OwnRunbook.install("two-nodes", folder, sandbox).resolve("two-nodes.yaml"),
        "summary: " + "A long story. ".repeat(5_000) + "\n",
        StandardOpenOption.APPEND);
    sandbox.configure(yaml ->
        yaml.replace(
            "  may:\n",
            """
              may:
                - { verbs: [view], who: [hanako] }
                - { verbs: [view], who: [taro], runbooks: [node-replace] }
            """));
  }

  private String start() {
    return ManualStart.execute(
        sandbox, "two-nodes", Map.of("node", nodes.next(), "other", other.node()), REASON);
  }

  private void awaitParked(String run) {
    assertThat(other.awaitApprovalRequest(run).open().approvals()).isNotEmpty();
  }

  private DecisionRequest decision(String run, Verdict verdict) {
    OpenApproval asked = other.awaitApprovalRequest(run).open().approvals().getFirst();
    return DecisionRequest.on(asked, verdict, "so");
  }

  /** Without a worker it becomes a signal. */
  private void decide(String run, DecisionRequest decision) {
    Recovery.done(sandbox.api().decide(run, sandbox.person(DemoPerson.HANAKO), decision));
  }

  private void writeToNamespace() {
    Payload genuine = temporal.activityInput(interpreted, CORDON);
    Payload.Builder edited = genuine.toBuilder();
    replace(edited, "\"node\":\"[^\"]+", "\"node\":\"" + other.node());
    Payload plain =
        TasukiData.converter()
            .toPayload(Json.read(edited.getData().toStringUtf8(), JsonNode.class))
            .orElseThrow();
    temporal.interpret(
        interpreted,
        List.of(
            Map.entry(CORDON, edited.build()),
            Map.entry(CORDON, plain),
            Map.entry(CORDON, genuine),
            Map.entry("kubernetes.uncordon", genuine),
            Map.entry(
                ActivityNames.ANNOUNCE, temporal.activityInput(honest, ActivityNames.ANNOUNCE))));
  }

  private void writeToDatabase() throws IOException, InterruptedException {
    int rows =
        new TemporalDatabase(sandbox)
            .edit(event -> {
              if (event.hasActivityTaskCompletedEventAttributes()
                  && event.toString().contains(editedAnswer)) {
                replace(
                    event
                        .getActivityTaskCompletedEventAttributesBuilder()
                        .getResultBuilder()
                        .getPayloadsBuilder(0),
                    "\"changed\":true",
                    "\"changed\":false");
              } else if (event.hasWorkflowExecutionSignaledEventAttributes()
                  && event.toString().contains(editedDecision)) {
                replace(
                    event
                        .getWorkflowExecutionSignaledEventAttributesBuilder()
                        .getInputBuilder()
                        .getPayloadsBuilder(0),
                    "\"deny\"",
                    "\"approve\"");
              }
            });
    assertThat(rows).isEqualTo(2);
  }

  /** The starts, which are the only large values here. */
  private List<Path> storedValues() throws IOException {
    try (Stream<Path> files = Files.walk(sandbox.folder().resolve("evidence"), 2)) {
      return files
          .filter(file -> String.valueOf(file.getFileName()).matches("[0-9a-f]{64}"))
          .filter(file -> file.toFile().length() > 65_536)
          .toList();
    }
  }

  private void writeToPayloadStore() throws IOException {
    storedBytes = Files.readAllBytes(stored);
    byte[] edited = storedBytes.clone();
    edited[edited.length / 2] ^= 1;
    Files.write(stored, edited);
  }

  /** Puts the edited clear text in place of the ciphertext, and keeps its proof. */
  private void replace(Payload.Builder value, String pattern, String by) {
    Payload clear = temporal.clearText().in(Payload.class, value.build());
    String text = clear.getData().toStringUtf8();
    String edited = text.replaceFirst(pattern, by);
    if (!edited.equals(text)) {
      value.putAllMetadata(clear.getMetadataMap()).setData(ByteString.copyFromUtf8(edited));
    }
  }

  private void awaitEvents(String run, int count, String text) {
    assertThat(
            Await.until(
                PATIENCE,
                () ->
                    temporal.history(run).stream()
                            .filter(event -> event.toString().contains(text))
                            .count()
                        >= count))
        .as("%s has %s", run, text)
        .isTrue();
  }

  private List<String> intents(String run) {
    return files.journalled(run).stream().filter(entry -> entry.startsWith("intent")).toList();
  }

  private void assertDone(String run) {
    assertThat(other.awaitEnd(run).state()).isEqualTo(RunState.DONE);
    other.assertUntouched();
  }

  @Test
  void aParkedRunGoesOnUnderTheNextKeyAndDeletingItHidesNothing() {
    assertDone(honest);
    assertThat(temporal.history(honest).toString()).contains("history-1/", "history-2/");

    temporal.delete(honest);
    assertThat(files.journalled(honest))
        .contains("decision asked hanako", "intent last", "outcome last");
  }

  @Test
  void whoPlaysTheInterpreterCanCallNeitherHandlersNorTheEngine() {
    awaitEvents(interpreted, 4, "type: \"TSK339\"");
    awaitEvents(interpreted, 5, "EVENT_TYPE_ACTIVITY_TASK_FAILED");
    assertThat(intents(interpreted)).contains("intent first").isEqualTo(genuineIntents);
    files.awaitLine("journal", "TSK339", interpreted, "call tasuki.announce");
    other.assertUntouched();
  }

  @Test
  void anAnswerThatIsEditedInTheDatabaseStopsItsRun() {
    temporal.client().newUntypedWorkflowStub(editedAnswer).signal("wake");
    awaitEvents(editedAnswer, 1, "NON_DETERMINISTIC_ERROR");
    other.assertUntouched();
  }

  @Test
  void aDenialThatIsEditedInTheDatabaseApprovesNothing() {
    files.awaitLine("logs", "TSK339", editedDecision);
    files.awaitLine("journal", editedDecision, "deny", "hanako");
    assertThat(other.awaitApprovalRequest(editedDecision).open().approvals().getFirst().approved())
        .isEmpty();
  }

  @Test
  void aValueThatIsEditedInThePayloadStoreStopsItsRunUntilItIsPutBack() throws IOException {
    temporal.client().newUntypedWorkflowStub(editedStore).signal("wake");
    files.awaitLine("logs", "TSK506", "is not what was stored");

    Files.write(stored, storedBytes);
    other.approve(editedStore);
    assertDone(editedStore);
  }

  @Test
  void aWholeRunIsEncryptedAndHearsNoSignalThatIsMadeUpOrCopied() throws IOException {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run = recovery.alert();
    awaitParked(run);
    var update =
        temporal.history(run).stream()
            .map(HistoryEvent::getWorkflowExecutionSignaledEventAttributes)
            .filter(signal -> signal.getSignalName().equals(LockWorkflow.NEWS))
            .findFirst()
            .orElseThrow();
    Payload provenText = temporal.history(run).getFirst().getUserMetadata().getSummary();

    temporal.client().newUntypedWorkflowStub(run).signal(RunOperations.LEAVE, "go");
    temporal.signal(run, LockWorkflow.NEWS, update);
    temporal.signal(
        run,
        RunOperations.LEAVE,
        update.toBuilder().setInput(Payloads.newBuilder().addPayloads(provenText)).build());
    recovery.approve(run);

    recovery.assertReplacedOnce(recovery.awaitEnd(run));
    Stream.of("value String", "signal lockNews", "signal leave")
        .forEach(what -> files.awaitLine("logs", "TSK339", run, what));
    assertThat(temporal.history(run).toString()).doesNotContain(recovery.instance(), "hanako");
    SecretSearch.assertNowhere(SecretSearch.configured(sandbox), SecretSearch.places(sandbox));
  }

  @Test
  void theCodecServerOpensARunForItsViewersOnly() throws IOException {
    String run = start();
    Payload input = temporal.startInput(run);
    Payload foreign = TasukiData.converter().toPayload("not ours").orElseThrow();

    assertThat(files.textOf("evidence")).doesNotContain(run);
    assertThat(decode(DemoPerson.TARO, input)).containsExactly(input);
    List<Payload> opened = decode(DemoPerson.HANAKO, input, foreign);
    assertThat(opened.getFirst().getData().toStringUtf8()).contains(REASON);
    assertThat(opened.getLast()).isEqualTo(foreign);
    assertThat(files.journalled(run)).contains("codec hanako").doesNotContain("codec taro");
    assertThat(sandbox.api().post(DECODE, sandbox.person(DemoPerson.HANAKO), "[1").status())
        .isEqualTo(400);
    ProgramOutput shown =
        temporal.said(
            "workflow",
            "show",
            "--workflow-id",
            run,
            "--detailed",
            "--codec-endpoint",
            sandbox.starterUrl() + "/api/v1/codec",
            "--codec-auth",
            "Bearer " + sandbox.person(DemoPerson.HANAKO).token());
    assertThat(shown.code()).as(shown.text()).isZero();
    assertThat(shown.text()).contains(REASON);
  }

  private List<Payload> decode(String person, Payload... values) throws IOException {
    StarterApi.Answer answer =
        sandbox
            .api()
            .post(
                DECODE + "?preserveStorageRefs=true",
                sandbox.person(person),
                JsonFormat.printer().print(Payloads.newBuilder().addAllPayloads(List.of(values))));
    Recovery.done(answer);
    Payloads.Builder opened = Payloads.newBuilder();
    JsonFormat.parser().merge(answer.body(), opened);
    return opened.getPayloadsList();
  }

  @Test
  void aBrowserReachesTheCodecServerFromTheWebUiOnlyAndNeedsAToken() throws Exception {
    String ui = "http://127.0.0.1:" + sandbox.ports().temporalHttp();
    String allowed = "Access-Control-Allow-Origin";

    assertThat(fromPage("OPTIONS", ui).statusCode()).isEqualTo(200);
    assertThat(fromPage("OPTIONS", ui).headers().firstValue(allowed)).contains(ui);
    assertThat(fromPage("OPTIONS", "https://other.example").headers().firstValue(allowed))
        .isEmpty();
    assertThat(fromPage("POST", ui).statusCode()).isEqualTo(401);
  }

  private HttpResponse<Void> fromPage(String method, String origin) throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(
          HttpRequest.newBuilder(URI.create(sandbox.starterUrl() + DECODE))
              .method(method, HttpRequest.BodyPublishers.noBody())
              .header("Origin", origin)
              .header("Access-Control-Request-Method", "POST")
              .header(
                  "Access-Control-Request-Headers",
                  "authorization,authorization-extras,content-type,x-namespace")
              .build(),
          HttpResponse.BodyHandlers.discarding());
    }
  }
}
