package dev.tasuki.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.workflow.TeamNamespaces;
import dev.tasuki.activities.workflow.WorkflowCheckup;
import dev.tasuki.activities.workflow.WorkflowHandler;
import dev.tasuki.activities.workflow.WorkflowServices;
import dev.tasuki.catalogue.declared.DeclaredInput;
import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.Loaded;
import dev.tasuki.configuration.temporal.TemporalSettings;
import dev.tasuki.configuration.workflow.DeclaredWorkflow;
import dev.tasuki.e2e.fixture.SharedServers;
import dev.tasuki.processes.Await;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.protocol.activity.Execution.Stage;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.json.Json;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.serviceclient.WorkflowServiceStubs;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The handler of a team's workflows against a real Temporal server. Only its clock is a fake. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class WorkflowHandlerIT {
  private static final String NAMESPACE = "team";
  private static final String USUAL = "namespace: team, risk: disruptive, outputs: { moved: int }";
  private static final String MOVED = "{\"moved\": 3, \"other\": true}";

  private final Set<String> denied = ConcurrentHashMap.newKeySet();
  private Path file;
  private String address;
  private WorkflowServiceStubs stubs;
  private TeamNamespaces namespaces;

  @BeforeAll
  void connect(@TempDir Path folder) {
    file = folder.resolve("tasuki.yml");
    address = SharedServers.temporalAddress();
    ClientInterceptor authorizer =
        new ClientInterceptor() {
          @Override
          public <Q, A> ClientCall<Q, A> interceptCall(
              MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            if (denied.contains(method.getBareMethodName())) {
              throw Status.PERMISSION_DENIED
                  .withDescription("Request unauthorized.")
                  .asRuntimeException();
            }
            return next.newCall(method, options);
          }
        };
    stubs =
        WorkflowServiceStubs.newServiceStubs(
            WorkflowServiceStubsOptions.newBuilder()
                .setTarget(address)
                .setSystemInfoTimeout(Duration.ofMinutes(1))
                .addGrpcClientInterceptor(authorizer)
                .build());
    namespaces = new TeamNamespaces(new TemporalSettings(address, "default"), _ -> stubs);
    TeamWorker.register(stubs.blockingStub(), NAMESPACE);
    assertThat(
            Await.until(
                Duration.ofMinutes(1), () -> new Trial(USUAL).doctor().contains("no worker")))
        .isTrue();
  }

  @BeforeEach
  void allowAll() {
    denied.clear();
  }

  @AfterAll
  void disconnect() {
    stubs.shutdownNow();
  }

  /** One step of a run of its own, with what that run has recorded. */
  private final class Trial implements Attempt {
    final String run = UUID.randomUUID().toString();
    final TeamWorker team = new TeamWorker(stubs.blockingStub(), NAMESPACE, run);
    final SortedMap<String, Object> input = new TreeMap<>();
    String declaration;
    Instant now = Instant.now();
    Optional<Instant> restoredAt = Optional.empty();
    Optional<Execution.Reserved> reservation = Optional.empty();
    Optional<Execution.Reserved> previous = Optional.empty();
    Stage stage = Stage.OPEN;
    int group = 1;
    boolean started;
    Runnable duringPause = () -> {};

    Trial(String declaration) {
      this.declaration = declaration;
    }

    DeclaredWorkflow workflow() {
      try {
        Files.writeString(
            file,
            """
            temporal: { address: "%s" }
            clusters: { prod-b: { in-cluster: true } }
            workflows: { team.drain: { task-queue: "%s", type: Drain, %s } }
            """
                .formatted(address, run, declaration));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      Loaded loaded = ConfigurationReader.read(file, new TreeMap<>());
      return loaded
          .configuration()
          .orElseThrow(() -> new AssertionError(loaded.text()))
          .workflows()
          .firstEntry()
          .getValue();
    }

    /** Each call gets a new handler, as if the worker had been replaced. */
    WorkflowHandler handler() {
      return new WorkflowServices(namespaces, () -> now, restoredAt)
          .handlers(List.of(workflow()))
          .getFirst();
    }

    Look look() {
      return handler().look(new DeclaredInput(input), this);
    }

    String doctor() {
      return new WorkflowCheckup(workflow(), namespaces, Locale.ENGLISH).look().toString();
    }

    Trial reserve() {
      group = 1;
      reservation = Optional.of(handler().reserve(new DeclaredInput(input), this));
      return this;
    }

    Trial start() {
      handler().start(new DeclaredInput(input), this);
      return this;
    }

    ExecutionReport follow() {
      return handler().follow(new DeclaredInput(input), this);
    }

    void cleanUp() {
      handler().cleanUp(new DeclaredInput(input), this);
    }

    ProbeAnswer probeAfterReset() {
      group = ActionCall.ANY_GROUP;
      previous = Optional.empty();
      return handler().probe(new DeclaredInput(input), this);
    }

    String id() {
      return reservation
          .flatMap(Execution.Reserved::link)
          .orElseThrow()
          .replaceFirst(".*/namespaces/team/workflows/", "");
    }

    void succeeds(String output) {
      assertThat(follow())
          .isInstanceOfSatisfying(
              ExecutionReport.Succeeded.class,
              it -> assertThat(Json.write(it.answer().output())).isEqualTo(output));
    }

    void reports(Class<? extends ExecutionReport> kind, String words) {
      assertThat(follow()).isInstanceOf(kind).asString().contains(words);
    }

    @Override
    public ActionCall call() {
      return new ActionCall(
              input,
              new Target("prod-a", "cluster", "shop", "eu-west-1", "production", ""),
              new RunReference("drain", run, "drain"),
              Mode.EXECUTE,
              "drain",
              group,
              1,
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              new Lineage(Optional.empty(), now),
              List.of())
          .about(new Execution(1, reservation, Duration.ZERO, stage, started, previous));
    }

    @Override
    public void fence() {}

    @Override
    public void progress(Map<String, Object> progress) {}

    @Override
    public Map<String, Object> lastProgress() {
      return Map.of();
    }

    @Override
    public void pause(Duration duration) {
      now = now.plusSeconds(30);
      duringPause.run();
    }
  }

  private Trial started() {
    return new Trial(USUAL).reserve().start();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          inputs: { b: string, a: int, c: optional bool } | [json/plain {"a":1,"b":"注文"}]
          inputs: { b: string, a: int, c: optional bool }, arguments: [b, c, a] | [json/plain "注文", binary/null , json/plain 1]
          inputs: {} | []
          """)
  void argumentsArePlainJsonWithoutHeaders(String declared, String sent) {
    Trial step = new Trial(USUAL + ", " + declared);
    step.input.putAll(Map.of("a", 1, "b", "注文"));
    var start =
        step.reserve()
            .start()
            .team
            .complete(MOVED)
            .getFirst()
            .getWorkflowExecutionStartedEventAttributes();
    assertThat(
            start.getInput().getPayloadsList().stream()
                .map(it ->
                    it.getMetadataOrThrow("encoding").toStringUtf8()
                        + " "
                        + it.getData().toStringUtf8())
                .toList())
        .hasToString(sent);
    assertThat(start.getHeader().getFieldsMap()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          result: list of int | json/plain | [1] | {"result":[1]}
          result: optional string | binary/null | '' | {}
          outputs: {} | binary/encrypted | x | {}
          result: int | binary/encrypted | x | encoded as "binary/encrypted"
          result: int | json/plain | "three" | output.result
          result: int | binary/null | '' | output.result
          result: int | json/plain | 1 2 | not valid JSON
          outputs: { moved: int } | json/plain | 3 | not an object
          """)
  void aResultThatCannotBeUsedFailsAStepThatHasHappened(
      String declared, String encoding, String data, String expected) {
    Trial step = new Trial("namespace: team, risk: disruptive, " + declared).reserve().start();
    step.team.complete(TeamWorker.payload(encoding, data));
    if (expected.startsWith("{")) {
      step.succeeds(expected);
    } else {
      assertThat(step.follow())
          .isInstanceOf(ExecutionReport.Failed.class)
          .asString()
          .contains("Drain completed", expected);
    }
  }

  @Test
  void itStartsOnceUntilTheRunHasRecordedItsEnd() {
    Trial step = started().start();
    step.team.fail("full\n\u001b[2J password=Zq7Wx9Kj2Vb5 " + "x ".repeat(50_000));
    assertThat(step.start().reserve().start().follow())
        .isInstanceOf(ExecutionReport.Failed.class)
        .asString()
        .contains("failed, and may have changed something: Activity task failed: full")
        .doesNotContain("\n", "\u001b", "Zq7Wx9")
        .hasSizeLessThan(500);
    step.previous = step.reservation;
    assertThat(step.reserve().start().id()).endsWith("-2");
    assertThat(step.probeAfterReset())
        .isInstanceOf(ProbeAnswer.CannotTell.class)
        .asString()
        .contains("a retry attaches");
    step.team.complete(MOVED);
    assertThat(step.probeAfterReset()).isInstanceOf(ProbeAnswer.Happened.class);
    step.reserve().start().succeeds("{\"moved\":3}");
    step.input.put("queue", "another");
    assertThat(step.probeAfterReset()).isInstanceOf(ProbeAnswer.CannotTell.class);
    assertThat(new Trial(USUAL).probeAfterReset()).isInstanceOf(ProbeAnswer.CannotTell.class);
  }

  @Test
  void aCleanupCancelsTheWorkflowThatTheRunHasForgotten() {
    Trial step = started();
    step.reservation = Optional.empty();
    step.stage = Stage.STOPPING;

    assertThatThrownBy(step::cleanUp).hasMessageContaining("asked to stop, but has not ended");
    assertThat(step.team.complete(MOVED))
        .anyMatch(HistoryEvent::hasWorkflowExecutionCancelRequestedEventAttributes);
    step.cleanUp();
  }

  @Test
  void eachPollOfAReadIsANewWorkflow() {
    Trial step = new Trial("namespace: team, risk: read, result: int");
    for (String value : List.of("1", "2")) {
      step.reserve().start().team.complete(value);
      step.succeeds("{\"result\":" + value + "}");
      step.previous = step.reservation;
    }
  }

  @Test
  void aForeignWorkflowIsNeitherAdoptedNorCancelled() {
    Trial step = new Trial(USUAL).reserve();
    step.team.start(step.id());
    step.start().stage = Stage.STOPPING;
    step.reports(ExecutionReport.Lost.class, "nothing shows that this step started it");
    assertThatThrownBy(step::reserve).hasMessageContaining("another workflow is running");
    step.cleanUp();
    assertThat(step.team.complete(MOVED))
        .noneMatch(HistoryEvent::hasWorkflowExecutionCancelRequestedEventAttributes);
    assertThat(step.probeAfterReset()).isInstanceOf(ProbeAnswer.CannotTell.class);
    assertThat(step.reserve().id()).endsWith("-2");
  }

  @Test
  void continuationsAndRetriesAreFollowed() {
    Trial step = started();
    step.team.continueAsNew(2, 0);
    step.team.fail("once");
    step.reservation = ((ExecutionReport.Running) step.follow()).reservation();
    step.team.complete(MOVED);
    step.succeeds("{\"moved\":3}");
  }

  @Test
  void terminationAndTimeoutAreToldApart() {
    Trial late = started();
    late.team.continueAsNew(1, 1);
    Trial step = started();
    step.team.terminate(step.id());
    step.reports(ExecutionReport.Failed.class, "terminated with the reason \"stuck\"");
    var _ =
        Await.until(
            Duration.ofMinutes(1), () -> !(late.follow() instanceof ExecutionReport.Running));
    late.reports(ExecutionReport.Failed.class, "timed out");
  }

  @Test
  void aStopCancelsALateStartAndEachContinuation() {
    Trial step = new Trial(USUAL).reserve();
    step.stage = Stage.STOPPING;
    step.duringPause = step::start;
    step.reports(ExecutionReport.Running.class, "its cancellation");
    step.team.continueAsNew(1, 0);
    step.reports(ExecutionReport.Running.class, "its cancellation");
    assertThat(step.team.giveIn())
        .anyMatch(HistoryEvent::hasWorkflowExecutionCancelRequestedEventAttributes);
    step.reports(ExecutionReport.Stopped.class, "was cancelled");
    step.stage = Stage.OPEN;
    step.reports(ExecutionReport.Failed.class, "was cancelled");
  }

  @Test
  void aWorkflowThatOutrunsItsStopKeepsItsResult() {
    Trial step = started();
    step.stage = Stage.STOPPING;
    step.duringPause = () -> step.team.complete(MOVED);
    step.succeeds("{\"moved\":3}");
  }

  @Test
  void anAbsenceProvesNothingUnlessTheNamespaceWouldRemember() {
    Trial step = new Trial(USUAL).reserve();
    step.now = step.now.plus(Duration.ofHours(23));
    assertThat(step.follow()).isEqualTo(new ExecutionReport.NeverBegan());
    step.now = step.now.plus(Duration.ofHours(1));
    step.reports(ExecutionReport.Lost.class, "only for its retention");
    step.reserve().restoredAt = Optional.of(step.now.plusSeconds(1));
    step.reports(ExecutionReport.Lost.class, "restored");
    denied.add("DescribeNamespace");
    step.reserve().reports(ExecutionReport.Lost.class, "cannot be read");
    assertThat(step.doctor()).contains("DescribeNamespace");
    step.started = true;
    step.reports(ExecutionReport.Lost.class, "no longer has it");
    denied.add("DescribeWorkflowExecution");
    assertThatThrownBy(step::follow).hasMessageContaining("PERMISSION_DENIED");
  }

  @Test
  void aChangedDeclarationIsNotSearchedOrStarted() {
    Trial step = started();
    step.declaration = USUAL.replace("team", "other");
    assertThatThrownBy(step::follow).hasMessageContaining("restore the declaration");
    assertThatThrownBy(step::start).hasMessageContaining("changed just before");
  }

  @Test
  void thePreviewAndTheDoctorSayWhatIsMissing() {
    Trial step = started();
    assertThat(step.look().facts()).containsValues(address, NAMESPACE, step.run, "Drain");
    assertThat(step.look().effects().getLast()).contains("no worker is polling");
    step.reports(ExecutionReport.Running.class, "no worker is polling");
    step.team.complete(MOVED);
    assertThat(step.look().effects()).hasSize(1);
    assertThat(step.doctor()).contains("GOOD");
    step.declaration = "namespace: nobodys, risk: read";
    assertThatThrownBy(step::look).hasMessageContaining("has no namespace nobodys");
    assertThat(step.doctor()).contains("has no namespace nobodys");
    step.declaration =
        "namespace: default, risk: read, temporal: { address: '%s' }"
            .formatted(address.replace("127.0.0.1", "localhost"));
    assertThatThrownBy(step::reserve).hasMessageContaining("Tasuki's own");
    step.declaration = USUAL + ", targets: [prod-b]";
    assertThatThrownBy(step::reserve).hasMessageContaining("only on these targets: prod-b");
  }
}
