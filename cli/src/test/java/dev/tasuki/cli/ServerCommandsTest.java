package dev.tasuki.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.installation.Ports;
import dev.tasuki.protocol.api.ApiProblem;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.api.RunSummary.WaitsFor;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.runs.output.OutputChannel;
import dev.tasuki.runs.output.OutputLine;
import dev.tasuki.runs.output.ScriptLog;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What holds for every command that asks a starter. */
class ServerCommandsTest {
  private static final Map<String, Object> NO_WORKER =
      Map.of("status", 503, "code", "TSK503", "title", "No worker", "detail", "no worker answers");

  @TempDir private Path folder;
  @AutoClose private final RecordingStarter starter = new RecordingStarter();

  @Test
  void watchingARunThatFailedGivesOne() {
    starter.answer("GET " + ShownRun.RUN, 200, ShownRun.in(RunState.FAILED));
    assertThat(starter.run("show", "7f3a", "--watch").code).isEqualTo(1);
    assertThat(starter.run("show", "7f3a").code).isZero();
  }

  @Test
  void watchingPrintsEachLineOfAScriptOnceAndMarksWhatWasOmitted() {
    starter.answerOnce(200, withOutput(RunState.RUNNING));
    starter.answer("GET " + ShownRun.RUN, 200, withOutput(RunState.DONE));
    String logs = "GET /api/v1/runs/" + URLEncoder.encode(ShownRun.ID, UTF_8) + "/output";
    starter.answer(logs, 200, List.of("a"));
    starter.answer(logs + "/a?after=0", 200, log(new OutputLine(1, OutputChannel.STDOUT, "one")));
    starter.answer(logs + "/a?after=1", 200, log(new OutputLine(9, OutputChannel.STDERR, "end")));

    assertThat(starter.run("show", "7f3a", "--watch").out.lines())
        .filteredOn(line -> line.startsWith("free "))
        .containsExactly("free web-1 | one", "free web-1 | [...]", "free web-1 ! end");
    assertThat(starter.run("show", "7f3a", "--details").out).endsWith("free web-1 | one\n");
    assertThat(starter.run("show", "7f3a").out).contains("--details").doesNotContain("| one");
  }

  @Test
  void outputThatCannotBeReadIsReportedAndDoesNotChangeTheExitCode() {
    starter.answer("GET " + ShownRun.RUN, 200, withOutput(RunState.DONE));
    CommandRun run = starter.run("show", "7f3a", "--watch");
    assertThat(run.code).isZero();
    assertThat(run.err).startsWith("Output of scripts may be missing");
  }

  private static RunPage withOutput(RunState state) {
    return new RunPage(ShownRun.in(state).view(), ShownRun.LINKS, List.of(), true, false);
  }

  private static ScriptLog log(OutputLine line) {
    return new ScriptLog(
        "a", "free", "web-1", Instant.EPOCH, false, Optional.empty(), 0, 0, List.of(line));
  }

  @Test
  void watchingOffATerminalPrintsNothingWhileOnlyTimePasses() {
    starter.answerOnce(200, ShownRun.atWork());
    starter.answerOnce(200, ShownRun.atWork());
    starter.answer("GET " + ShownRun.RUN, 200, ShownRun.in(RunState.DONE));
    AtomicLong seconds = new AtomicLong();
    InstantSource running = () -> CommandRun.NOW.plusSeconds(seconds.incrementAndGet());

    assertThat(
            CommandRun.run(running, starter.environment(), List.of(), "show", "7f3a", "--watch")
                .out)
        .containsOnlyOnce("[running]")
        .contains("[done]");
  }

  @ParameterizedTest
  @CsvSource({"xterm, text, true", "dumb, text, false", "xterm, json, false"})
  void onlyTextOnACapableTerminalIsDrawnOver(String term, String output, boolean drawn) {
    starter.answerOnce(200, ShownRun.atWork());
    starter.answer("GET " + ShownRun.RUN, 200, ShownRun.in(RunState.DONE));
    Map<String, String> environment = new TreeMap<>(starter.environment());
    environment.put("TERM", term);

    CommandRun run = CommandRun.typing("", environment, "show", "7f3a", "--watch", "-o", output);

    assertThat(run.out).containsSubsequence("running", "done");
    assertThat(run.out.contains("\u001b")).isEqualTo(drawn);
  }

  @Test
  void watchingGoesOnWhileNoWorkerAnswers() {
    starter.answerOnce(200, ShownRun.in(RunState.RUNNING));
    starter.answerOnce(503, NO_WORKER);
    starter.answer("GET " + ShownRun.RUN, 200, ShownRun.in(RunState.DONE));
    CommandRun run = starter.run("show", "7f3a", "--watch");
    assertThat(run.code).isZero();
    assertThat(run.out).containsSubsequence("[running]", "[done]");
    assertThat(run.err).isEqualTo("The run cannot be read just now; still watching.\n");
  }

  @Test
  void aRunThatWasJustStartedIsWatchedAlsoIfItsWorkerIsLate() {
    starter.answerOnce(202, new StartAnswer(ShownRun.ID, false, ShownRun.LINKS, List.of()));
    starter.answerOnce(503, NO_WORKER);
    starter.answerOnce(200, ShownRun.in(RunState.DONE));
    CommandRun run = starter.run("start", "node-replace", "--mode", "diagnose", "--watch");
    assertThat(run.code).as(run.err).isZero();
    assertThat(run.out).containsSubsequence("Started " + ShownRun.ID, "[done]");
  }

  @Test
  void aStarterThatIsNotThereIsThreeAndOneClearLine() throws IOException {
    String nowhere = "http://127.0.0.1:" + Ports.free();
    CommandRun run = starter.run("runs", "--server", nowhere);
    assertThat(run.code).isEqualTo(3);
    assertThat(run.err).startsWith("tasuki: TSK502: the starter does not answer at " + nowhere);
    assertThat(run.err.lines()).hasSize(1);
  }

  @Test
  void aProxysPageIsNoAnswerOfOurs() {
    starter.answer("GET /api/v1/runs", 200, "<html>");
    assertThat(starter.run("runs").err).contains("is not Tasuki");
    starter.answer("GET /api/v1/runs", 502, "<html>");
    assertThat(starter.run("runs").code).isEqualTo(3);
  }

  @Test
  void theServersRefusalKeepsItsCodeAndExitCode() {
    starter.answer(
        "GET /api/v1/runs/nope",
        404,
        new ApiProblem("urn:x", "t", 404, Text.unkeyed("no run \"nope\""), "TSK304", List.of()));
    CommandRun run = starter.run("show", "nope");
    assertThat(run.err).isEqualTo("tasuki: TSK304: no run \"nope\"\n");
    assertThat(run.code).isEqualTo(2);
  }

  @Test
  void theTokenComesFromAFileThatOnlyItsOwnerCanRead() throws IOException {
    Path file = Files.writeString(folder.resolve("token"), "fr0m-file\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    starter.answer("GET /api/v1/runs", 200, "[]");
    CommandRun open = starter.run("runs", "--credentials", file.toString());
    assertThat(open.code).isEqualTo(1);
    assertThat(open.err).contains("chmod 600").doesNotContain("fr0m-file");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    assertThat(starter.run("runs", "--credentials", file.toString()).code).isZero();
    assertThat(starter.requests.getLast().authorization()).isEqualTo("Bearer fr0m-file");
  }

  private static RunSummary waiting(Optional<WaitsFor> waitsFor, Optional<String> lock) {
    return new RunSummary(
        ShownRun.RUN,
        "node-replace",
        "prod-a",
        "waiting",
        "execute",
        "alert:main",
        Instant.EPOCH,
        Optional.empty(),
        "waits",
        waitsFor,
        lock);
  }

  private static RunSummary ended(String state, String mode) {
    return new RunSummary(
        ShownRun.RUN,
        "node-replace",
        "prod-a",
        state,
        mode,
        "alert:main",
        Instant.EPOCH,
        Optional.of(Instant.EPOCH),
        "is over",
        Optional.empty(),
        Optional.empty());
  }

  @Test
  void onlyARunThatHasFixedSomethingIsListedAsDone() {
    starter.answer(
        "GET /api/v1/runs",
        200,
        List.of(
            ended("done", "execute"), ended("done", "diagnose"), ended("handed-over", "execute")));
    assertThat(starter.run("runs").out.lines().skip(1))
        .satisfiesExactly(
            line -> assertThat(line).endsWith("ended: done"),
            line -> assertThat(line).contains("diagnosed, nothing changed").doesNotContain("done"),
            line -> assertThat(line).contains("handed over, not fixed"));
  }

  @Test
  void aRunThatIsQueuedForALockIsToldFromOneThatWaitsForPeople() {
    starter.answer(
        "GET /api/v1/runs",
        200,
        List.of(
            waiting(Optional.of(WaitsFor.LOCK), Optional.of("prod-a/nodes")),
            waiting(Optional.of(WaitsFor.PEOPLE), Optional.empty()),
            waiting(Optional.of(WaitsFor.OTHER), Optional.empty()),
            waiting(Optional.empty(), Optional.empty())));
    assertThat(starter.run("runs").out.lines().skip(1))
        .satisfiesExactly(
            line -> assertThat(line).endsWith("queued for the lock prod-a/nodes"),
            line -> assertThat(line).endsWith("waiting for an approval or an answer"),
            line -> assertThat(line).endsWith("waiting for a time, a condition or an answer"),
            line ->
                assertThat(line)
                    .as("an older starter")
                    .endsWith("waiting for an approval or an answer"));
  }

  @Test
  void runsAreAskedForByPersonTimeAndPage() {
    starter.answer(
        "GET /api/v1/runs?person=alert%3Amain&since=2h&until=2026-12-18T15%3A00%3A00Z&page=2",
        200, "[]");
    assertThat(
            starter.run(
                    "runs",
                    "--person",
                    "alert:main",
                    "--since",
                    "2h",
                    "--until",
                    "2026-12-18T15:00:00Z",
                    "--page",
                    "2")
                .code)
        .isZero();
  }

  @Test
  void anUnknownCommandIsTwoWithTheNearestOne() {
    CommandRun run = starter.run("aprove");
    assertThat(run.code).isEqualTo(2);
    assertThat(run.err).contains("approve");
  }
}
