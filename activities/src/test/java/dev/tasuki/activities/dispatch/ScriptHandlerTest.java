package dev.tasuki.activities.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.MoreCollectors;
import dev.tasuki.activities.handler.SwitchedOff;
import dev.tasuki.activities.script.PlaceDescription;
import dev.tasuki.catalogue.answer.Masks;
import dev.tasuki.catalogue.masking.PlainSecrets;
import dev.tasuki.catalogue.script.ReadScript;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.catalogue.script.ScriptCode;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.protocol.failover.Replication;
import dev.tasuki.runs.file.FileHolder;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.type.FileReference;
import dev.tasuki.values.yaml.FolderOnDisk;
import dev.tasuki.values.yaml.PackedFolder;
import io.temporal.client.WorkflowStub;
import io.temporal.failure.CanceledFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The activities of a script, called through Temporal and run by a real shell. */
@EnabledOnOs(OS.LINUX)
final class ScriptHandlerTest {
  private static final String RUN = RunScript.NAME;
  private static final String RESERVE = ActionPhase.RESERVE.activityOf(RUN);
  private static final String FOLLOW = ActionPhase.FOLLOW.activityOf(RUN);
  private static final String PROBE = ActionPhase.PROBE.activityOf(RUN);
  private static final String APPEND = "echo once >> lines";
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final Path folder;
  @AutoClose private final ScriptWorker worker;

  ScriptHandlerTest(@TempDir Path folder) {
    this.folder = folder;
    this.worker = new ScriptWorker(folder, "state");
  }

  @Test
  void aSecondStartRunsNothingAndTheResultStaysUntilItIsReleased() {
    ActionCall call =
        start(
            script(
                APPEND + "; echo \"n=$N\" >> \"$TASUKI_OUTPUT\"; echo said; exit 3",
                Map.of(
                    "env",
                    Map.of("N", "7"),
                    "outputs",
                    Map.of("n", "int"),
                    "exitCodes",
                    List.of(0, 3))));
    worker.temporal.call(RUN, call, ActionAnswer.class);

    ExecutionReport report = follow(call);

    assertThat(Json.write(report))
        .contains("\"exitCode\":3", "\"n\":7", "said", "\"changed\":true");
    assertThat(follow(call)).isEqualTo(report);
    assertThat(folder.resolve("lines")).hasContent("once");
    assertThat(release(at(call, Execution.Stage.OVER))).isTrue();
    assertThat(follow(call)).isInstanceOf(ExecutionReport.Lost.class);
  }

  @Test
  void aStartThatWasGivenUpCannotArriveLate() {
    ActionCall call = reserve(script(APPEND));
    assertThat(follow(call)).isEqualTo(new ExecutionReport.NeverBegan());

    worker.temporal.call(RUN, call, ActionAnswer.class);

    assertThat(follow(call)).isEqualTo(new ExecutionReport.NeverBegan());
    assertThat(folder.resolve("lines")).doesNotExist();
  }

  @Test
  void aFailureHasTheExitCodeAndTheLastOutput() {
    assertThat(follow(start(script("echo 'disk full' >&2; exit 4"))))
        .isInstanceOfSatisfying(
            ExecutionReport.Failed.class,
            failed ->
                assertThat(failed.why().english())
                    .isEqualTo("the script on app-1 ended with exit code 4: disk full"));
  }

  @Test
  void aMissingOutputFailsAScriptThatHasRun() {
    assertThat(follow(start(script("true", Map.of("outputs", Map.of("n", "int"))))))
        .isInstanceOf(ExecutionReport.Failed.class);
  }

  @Test
  void aLivingScriptIsNeitherRepeatedNorProbedNorCleanedUpAndCanBeStoppedDuringAPause() {
    ActionCall unreserved = script("sleep 120", Map.of("probe", "exit 1"));
    ActionCall call = start(unreserved);

    assertRefused(RESERVE, Calls.with(unreserved, "group", 2), RunbookError.SCRIPT_RUNNING);
    assertThat(Json.write(probe(Calls.afterReset(unreserved))))
        .contains("execution.earlier-running");
    assertThat(release(call)).isFalse();

    worker.switches =
        _ -> {
          throw SwitchedOff.paused(1, Text.literal("paused"));
        };
    worker.credentials.approvers = List.of();
    assertRefused(RUN, call, RunbookError.PAUSED);
    assertThat(follow(at(call, Execution.Stage.STOPPING)))
        .isInstanceOf(ExecutionReport.Stopped.class);
  }

  @Test
  void aCancelledFollowEndsEarlyAndLeavesTheStopToTheRun() {
    ActionCall call = start(script("sleep 120"));
    CompletableFuture<Boolean> attached = new CompletableFuture<>();
    worker.onOpen = () -> attached.complete(true);
    long began = System.nanoTime();
    WorkflowStub following = worker.temporal.start(FOLLOW, call);
    attached.join();

    following.cancel();

    Throwable thrown = catchThrowable(() -> following.getResult(Object.class));
    assertThat(thrown).hasCauseInstanceOf(CanceledFailure.class);
    // An activity that misses the cancellation watches for a whole minute.
    assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofMinutes(1));
    assertThat(release(call)).as("cleaned up although it runs").isFalse();
    assertThat(release(at(call, Execution.Stage.STOPPING))).isTrue();
  }

  @Test
  void afterAResetTheResultThatThePlaceStillHasCounts() {
    ActionCall call = script(APPEND);
    assertThat(probe(Calls.afterReset(call))).isInstanceOf(ProbeAnswer.CannotTell.class);
    follow(start(call));
    assertThat(probe(Calls.afterReset(call))).isInstanceOf(ProbeAnswer.Happened.class);
  }

  @Test
  void aScriptIsNotLostJustBecauseItsRunnerNowLooksElsewhere() {
    ActionCall call = start(script("true"));
    follow(call);
    try (ScriptWorker moved = new ScriptWorker(folder, "elsewhere")) {
      assertThat(moved.temporal.failureOf(FOLLOW, call).code())
          .isEqualTo(RunbookError.SCRIPT_RUNNING.id());
    }
  }

  @Test
  void anotherPlaceIdentityOrDetailVoidsTheApproval() {
    ActionCall asked = script(APPEND, Map.of("probe", APPEND));
    Look look = worker.temporal.call(ActionPhase.LOOK.activityOf(RUN), asked, Look.class);
    assertThat(look.facts()).containsOnlyKeys(RunScript.CONTRACT.approvalFacts());
    ActionCall call = reserve(Calls.with(asked, "approvedFacts", look.facts()));
    Map<String, String> details = worker.description.details();

    for (PlaceDescription other :
        List.of(
            new PlaceDescription("app-2", "deploy", details),
            new PlaceDescription("app-1", "root", details),
            new PlaceDescription("app-1", "deploy", Map.of()))) {
      worker.description = other;
      assertRunsNothing(call, RunbookError.APPROVAL_STALE);
    }
  }

  @Test
  void neitherAScriptNorItsProbeRunsInADryRunInAPauseOrUnapproved() {
    ActionCall call = reserve(script(APPEND, Map.of("probe", APPEND)));
    assertRunsNothing(Calls.with(call, "mode", Mode.DRY_RUN), RunbookError.NOT_ALLOWED);

    worker.switches =
        _ -> {
          throw SwitchedOff.paused(1, Text.literal("paused"));
        };
    assertRunsNothing(call, RunbookError.PAUSED);

    // After a failover the old side may have started it, so it must not count as turned away.
    worker.replication =
        new Replication(true, 2, "b", List.of("a", "b"), List.of(Instant.EPOCH, Instant.EPOCH));
    assertRefused(RUN, call, RunbookError.OUTCOME_UNKNOWN);
    worker.replication = Replication.NONE;

    worker.switches = _ -> {};
    worker.credentials.approvers = List.of();
    assertRunsNothing(call, RunbookError.NOT_LISTED);
    assertRefused(
        ActionPhase.RESERVE.activityOf(ReadScript.NAME), script(APPEND), RunbookError.NOT_LISTED);
  }

  @Test
  void theReservationOfAnotherStepIsRefused() {
    assertRefused(
        FOLLOW, Calls.with(reserve(script(APPEND)), "step", "other"), RunbookError.RUN_UNPROVEN);
  }

  @Test
  void aScriptGetsOnlyTheFilesOfItsOwnRun() {
    byte[] content = "of another run".getBytes(StandardCharsets.UTF_8);
    FileReference file = worker.files.put("a.txt", content, FileHolder.returnedIn("other", "1"));
    ActionCall call =
        script("cp \"$A\" lines", Map.of("files", Map.of("A", file.written(), "ABSENT", "")));

    assertRefused(RESERVE, call, RunbookError.NOT_ALLOWED);
    assertRefused(
        RESERVE, script(APPEND, Map.of("files", Map.of("A", "F012"))), RunbookError.INPUT_INVALID);

    worker.files.grant(file, FileHolder.startedWith(call.run().workflowId()));
    follow(start(call));
    assertThat(folder.resolve("lines")).hasBinaryContent(content);
  }

  @Test
  void eachScriptStartsInAFreshCopyOfAnArchiveThatIsVerifiedAndExpires() throws IOException {
    Path stack = Files.createDirectories(folder.resolve("stack/設定"));
    Files.writeString(stack.resolve("a b"), "approved\r\n");
    Files.createSymbolicLink(stack.resolveSibling("link"), Path.of("設定/a b"));
    Path tool = Files.writeString(stack.resolveSibling("go.sh"), "cat link >>\"$1\"; date >link");
    assertThat(tool.toFile().setExecutable(true)).isTrue();
    PackedFolder packed = new FolderOnDisk(folder.resolve("stack")).packed();
    worker.files.putFolder(packed);
    Path lines = folder.resolve("lines");
    ActionCall call =
        script(
            "[ \"$TASUKI_FOLDER\" = \"$PWD\" ] && ./go.sh " + lines,
            Map.of("folder", Map.of("path", "stack", "digest", packed.digest())));
    IntSupplier pieces =
        () -> {
          int before = worker.pieces.get();
          ActionCall started = start(call);
          follow(started);
          assertThat(release(at(started, Execution.Stage.OVER))).isTrue();
          return worker.pieces.get() - before;
        };

    assertThat(List.of(pieces.getAsInt(), pieces.getAsInt())).containsExactly(1, 0);
    Path archive;
    try (Stream<Path> left = Files.walk(folder.resolve("state"))) {
      archive = left.filter(Files::isRegularFile).collect(MoreCollectors.onlyElement());
    }
    Files.writeString(archive, "edited");
    assertThat(pieces.getAsInt()).isEqualTo(1);
    assertThat(Files.readString(lines)).isEqualTo("approved\r\n".repeat(3));

    Files.setLastModifiedTime(archive, FileTime.from(Instant.now().minus(Duration.ofHours(25))));
    ActionCall other = start(script("true"));
    follow(other);
    release(at(other, Execution.Stage.OVER));
    assertThat(archive).doesNotExist();
  }

  @Test
  void aReturnedFileIsListedOnceAndItsNameIsNotTakenForACredential() {
    ActionCall call =
        start(
            script(
                "echo a >password; echo token=password >>$TASUKI_OUTPUT",
                Map.of("outputs", Map.of("token", "file", "more", "optional file"))));
    FileReference file = FileReference.of("password", new byte[] {'a', '\n'});

    assertThat(Json.write(follow(call))).contains(file.written());
    assertThat(Json.write(follow(call))).contains(file.written());
    assertThat(Masks.over(file.written())).isEqualTo(file.written());
    assertThat(worker.files.content(file)).containsExactly('a', '\n');
    assertThat(worker.files.returnedIds(call.run().workflowId(), call.run().firstRunId()))
        .hasSize(1);
  }

  @Test
  void aFileWithASecretOfItsStepIsNotKept() {
    ActionCall call =
        start(
            script(
                "echo key=$KEY >dump; echo out=dump >>$TASUKI_OUTPUT",
                Map.of(
                    "secrets",
                    Map.of("KEY", "secret:runner/key"),
                    "outputs",
                    Map.of("out", "file"))));

    assertThat(Json.write(follow(call))).contains("script-output.file-secret");
    assertThat(folder.resolve("payloads")).doesNotExist();
  }

  @Test
  void aSecretFileMayHoldASecretAndReachesALaterScript() {
    ActionCall call =
        start(
            script(
                "echo $KEY >$TASUKI_FILES/token; echo token=$TASUKI_FILES/token >>$TASUKI_OUTPUT",
                Map.of(
                    "secrets",
                    Map.of("KEY", "secret:runner/key"),
                    "outputs",
                    Map.of("token", "secret file", "more", "optional secret file"))));

    String report = Json.write(follow(call));
    String file = Json.read(report, JsonNode.class).findValue("token").asText();
    assertThat(file).startsWith("secret-file:token/13/hmac:");
    assertThat(Json.write(follow(call))).contains(file);
    assertThat(Masks.over(file)).isEqualTo(file);
    assertThat(PlainSecrets.in(file)).isEmpty();
    assertThat(release(at(call, Execution.Stage.OVER))).isTrue();

    String ordinary = file.replace("secret-file:", "file:").replace("hmac:", "sha256:");
    assertRefused(
        RESERVE, script(APPEND, Map.of("files", Map.of("A", ordinary))), RunbookError.NOT_ALLOWED);
    follow(start(script("cp $A lines; test -d $TASUKI_FILES", Map.of("files", Map.of("A", file)))));
    assertThat(folder.resolve("lines")).hasContent("Zq7Wx9Kj2Vb5");
  }

  @Test
  void aMaskIsNotPassedOnAsAValue() {
    assertRefused(
        RESERVE,
        script(APPEND, Map.of("env", Map.of("URL", "postgres://app:(hidden)@db"))),
        RunbookError.INPUT_INVALID);
  }

  @ParameterizedTest
  @CsvSource({
    "echo n=1 >> $TASUKI_OUTPUT, happened",
    "exit 0, cannot-tell",
    "echo n=1 >> $TASUKI_OUTPUT; echo happened=true >> $TASUKI_OUTPUT, happened",
    "echo n=1 >> $TASUKI_OUTPUT; echo happened=no >> $TASUKI_OUTPUT, cannot-tell",
    "echo happened=false >> $TASUKI_OUTPUT, did-not-happen",
    "echo happened=false >> $TASUKI_OUTPUT; exit 1, cannot-tell",
    "echo happened=false >> $TASUKI_OUTPUT; echo torn >> $TASUKI_OUTPUT, cannot-tell",
    "echo absent; exit 1, cannot-tell",
    "(exit 7) | grep -q 4711, cannot-tell",
    "echo Traceback >&2; exit 1, cannot-tell",
    "exit 2, cannot-tell"
  })
  void aProbeSaysWhetherTheChangeHappened(String probe, String verdict) {
    ActionCall call = script(APPEND, Map.of("probe", probe, "outputs", Map.of("n", "int")));

    assertThat(Json.tree(probe(call))).containsEntry("probe", verdict);
    assertThat(folder.resolve("lines")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "echo 4712 | grep -q 4711 || echo happened=false >> $TASUKI_OUTPUT, did-not-happen",
    "(exit 7) | grep -q 4711 || echo happened=false >> $TASUKI_OUTPUT, cannot-tell",
    "found=$(exit 7); echo happened=false >> $TASUKI_OUTPUT, cannot-tell"
  })
  void aProbeThatCouldNotLookStatesNothing(String probe, String verdict) {
    ActionCall call = script(APPEND, Map.of("probe", probe, "interpreter", ScriptCode.STRICT));

    assertThat(Json.tree(probe(call))).containsEntry("probe", verdict);
  }

  @Test
  void aScriptStopsAtAFailedCommandUnlessItWasPinnedBeforeThatRule() {
    String text = "false\n" + APPEND;
    ActionCall strict =
        start(script(text, Map.of("interpreter", ScriptCode.STRICT, "exitCodes", List.of(0, 1))));

    assertThat(Json.write(follow(strict))).contains("\"failed\"", "line 1 failed with exit code 1");
    assertThat(folder.resolve("lines")).doesNotExist();

    assertThat(release(at(strict, Execution.Stage.OVER))).isTrue();
    assertThat(follow(start(script(text)))).isInstanceOf(ExecutionReport.Succeeded.class);
    assertThat(folder.resolve("lines")).hasContent("once");
  }

  private static ActionCall script(String text) {
    return script(text, Map.of());
  }

  private static ActionCall script(String text, Map<String, Object> more) {
    SortedMap<String, Object> input = new TreeMap<>(more);
    input.putAll(Map.of("runner", "hosts", "script", text));
    return Calls.with(Calls.of(input), "target", Target.none())
        .about(
            new Execution(
                1, Optional.empty(), LIMIT, Execution.Stage.OPEN, false, Optional.empty()));
  }

  private static ActionCall at(ActionCall call, Execution.Stage stage) {
    return call.about(
        new Execution(
            1,
            call.execution().flatMap(Execution::reservation),
            LIMIT,
            stage,
            false,
            Optional.empty()));
  }

  private ActionCall reserve(ActionCall call) {
    Execution.Reserved reserved = worker.temporal.call(RESERVE, call, Execution.Reserved.class);
    return call.about(
        new Execution(
            1, Optional.of(reserved), LIMIT, Execution.Stage.OPEN, false, Optional.empty()));
  }

  private ActionCall start(ActionCall call) {
    ActionCall reserved = reserve(call);
    worker.temporal.call(RUN, reserved, ActionAnswer.class);
    return reserved;
  }

  private ExecutionReport follow(ActionCall call) {
    return worker.temporal.call(FOLLOW, call, ExecutionReport.class);
  }

  private ProbeAnswer probe(ActionCall call) {
    return worker.temporal.call(PROBE, call, ProbeAnswer.class);
  }

  private boolean release(ActionCall call) {
    return worker.temporal.call(ActionPhase.RELEASE.activityOf(RUN), call, Boolean.class);
  }

  private void assertRunsNothing(ActionCall call, RunbookError code) {
    List.of(RESERVE, RUN, PROBE).forEach(activity -> assertRefused(activity, call, code));
    assertThat(folder.resolve("lines")).doesNotExist();
  }

  private void assertRefused(String activity, ActionCall call, RunbookError code) {
    FailureDetails failure = worker.temporal.failureOf(activity, call);
    assertThat(failure.code())
        .as("%s: %s", activity, failure.messageText().english())
        .isEqualTo(code.id());
  }
}
