package dev.tasuki.activities.script.output;

import static dev.tasuki.runs.output.OutputChannel.STDERR;
import static dev.tasuki.runs.output.OutputChannel.STDOUT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.activities.handler.Attempt;
import dev.tasuki.activities.script.secret.HandedSecrets;
import dev.tasuki.activities.script.secret.StepSecrets;
import dev.tasuki.catalogue.script.DeclaredOutput;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.runs.output.OutputLine;
import dev.tasuki.runs.output.ScriptLog;
import dev.tasuki.runs.output.ScriptLogs;
import dev.tasuki.runs.payload.PayloadFolder;
import dev.tasuki.runs.signature.HistoryKey;
import dev.tasuki.runs.signature.HistoryKeys;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.altered.Alteration;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

final class OutputRecordingTest {
  private static final String SECRET = "Zq7 合言葉/Wx9+Kj";
  private static final byte[] NO_OUTPUTS = {};
  private static final Map<String, DeclaredOutput> MAKES_SECRET =
      Map.of("made", new DeclaredOutput(DeclaredOutput.Type.SECRET, false));
  private static final HistoryKey KEY = new HistoryKey("k", HistoryKey.newText(), Optional.empty());
  private static final String PRIVATE_KEY =
      "-----BEGIN EC PRIVATE KEY-----\n"
          + "MHcCAQEEIBody\n".repeat(3)
          + "-----END EC PRIVATE KEY-----\n";

  @TempDir private Path folder;
  private final Attempt attempt = new RecordingAttempt(Calls.of("runner", "hosts"));

  @Test
  void secretsAreMaskedWhereverAChunkEnds() {
    OutputRecording out = open(ScriptRecorder.NONE, SECRET, Map.of());
    for (byte one :
        ("a " + SECRET + " b\r\n" + PRIVATE_KEY + "password=hunter2x\n完了").getBytes(UTF_8)) {
      out.accept(STDOUT, 0, new byte[] {one});
      out.publish();
    }
    RecordedOutput result = out.finish(NO_OUTPUTS, true);

    assertThat(result.stdout())
        .isEqualTo("a *** b\n-----BEGIN EC PRIVATE KEY-----\n***\n***\n***\n***\npassword=***\n完了");
    assertThat(result.truncated()).isFalse();
  }

  static Stream<Arguments> printed() {
    return Stream.of(
        Arguments.of(
            "url=postgres://shop:hunter2x@db/shop\n".getBytes(UTF_8), Alteration.Kind.MASKED),
        Arguments.of(SECRET.getBytes(UTF_8), Alteration.Kind.MASKED),
        Arguments.of("order-10001\n".repeat(3000).getBytes(UTF_8), Alteration.Kind.SHORTENED),
        Arguments.of("請求書.csv".getBytes(Charset.forName("Shift_JIS")), Alteration.Kind.RE_ENCODED),
        Arguments.of("a=1\r\n".getBytes(UTF_8), Alteration.Kind.RE_ENCODED),
        Arguments.of("a\0b\0".getBytes(UTF_8), Alteration.Kind.RE_ENCODED),
        Arguments.of("\uFEFFa=1".getBytes(UTF_8), Alteration.Kind.RE_ENCODED));
  }

  @ParameterizedTest
  @MethodSource("printed")
  void onlyTheChannelThatDiffersFromWhatWasPrintedIsRecordedAsAltered(
      byte[] bytes, Alteration.Kind kind) {
    OutputRecording out = open(ScriptRecorder.NONE, SECRET, Map.of());
    out.accept(STDOUT, 0, bytes);
    out.accept(STDERR, 0, "*** 完了… ***\n\n[...]\n\tpassword: ***".getBytes(UTF_8));
    var _ = out.finish("stars=***\n".getBytes(UTF_8), true);

    assertThat(out.alterations(out.outputs())).isEqualTo(Alterations.at(List.of("stdout"), kind));
  }

  @Test
  void aMaskedOutputIsRecordedAsAltered() {
    OutputRecording out = open(ScriptRecorder.NONE, SECRET, Map.of());
    var _ = out.finish(("count=3\nlogin=" + SECRET).getBytes(UTF_8), true);

    assertThat(out.alterations(out.outputs()))
        .isEqualTo(Alterations.at(List.of("outputs", "login"), Alteration.Kind.MASKED));
  }

  @Test
  void aCutFallsBetweenLines() {
    OutputRecording out = open(ScriptRecorder.NONE, SECRET, Map.of());
    out.accept(STDOUT, 0, "order-10001\n".repeat(3000).getBytes(UTF_8));

    assertThat(out.finish(NO_OUTPUTS, true).stdout().lines()).containsOnly("order-10001", "[...]");
  }

  @Test
  void noPartOfASecretIsLeftBesideACut() {
    byte[] all =
        ("first\n" + SECRET + "\npassword=hunter2x\n" + PRIVATE_KEY + "x\nlast\n").getBytes(UTF_8);
    for (int cut = 6; cut < all.length - 40; cut++) {
      OutputRecording out = open(ScriptRecorder.NONE, SECRET, Map.of());
      out.accept(STDOUT, 0, Arrays.copyOf(all, cut));
      out.publish();
      out.accept(STDOUT, 1, Arrays.copyOfRange(all, cut + 1, all.length));
      RecordedOutput result = out.finish(NO_OUTPUTS, true);

      assertThat(result.stdout())
          .startsWith("first\n")
          .contains("[...]")
          .endsWith("last\n")
          .doesNotContain("Zq", "Kj", "hun", "2x", "Body");
      assertThat(result.truncated()).isTrue();
    }
  }

  @Test
  void escapesAndInvalidBytesNeitherReachATerminalNorHideASecret() {
    OutputRecording out = open(worker(), SECRET, Map.of());
    print(
        out,
        "\033[2J\033]52;c;eA==\007a\tb\u009b\u202e\0 "
            + SECRET.replace("Wx", "\033[01;31mWx\033[m")
            + "\n10%\r20%\n");
    out.accept(STDERR, 0, new byte[] {'x', (byte) 0xff, 'y'});
    RecordedOutput result = out.finish(NO_OUTPUTS, true);

    assertThat(result.stdout()).isEqualTo("a\tb ***\n10%\n20%\n");
    assertThat(result.lastLines()).isEqualTo("x\uFFFDy");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a line of text.\n", "no line break.. "})
  void aGigabyteAllocatesNoMoreThanAFewChunksAndKeepsBothEnds(String piece) throws IOException {
    ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    byte[] chunk = piece.repeat(4096).getBytes(UTF_8);
    OutputRecording out = open(worker(), SECRET, Map.of());
    print(out, "first ");
    long before = thread.getCurrentThreadAllocatedBytes();
    for (int i = 0; i < 16_384; i++) {
      out.accept(STDOUT, 0, chunk);
    }
    assertThat(thread.getCurrentThreadAllocatedBytes() - before).isLessThan(1_000_000);
    print(out, "last");

    assertThat(out.finish(NO_OUTPUTS, true).stdout())
        .startsWith("first ")
        .contains("[...]")
        .endsWith("last")
        .hasSizeLessThan(16_384);
    assertThat(String.join("\n", shown()))
        .startsWith("first ")
        .contains("[...]")
        .endsWith("last")
        .hasSizeLessThan(256 * 1024);
  }

  @Test
  void anotherWorkerContinuesTheLogAndShowsEachLineOnce() throws Exception {
    OutputRecording lost = open(worker(), SECRET, Map.of());
    lost.accept(STDERR, 0, "warning\n".getBytes(UTF_8));
    print(lost, "same\nsa");
    assertThat(shown()).containsExactly("same", "warning");

    OutputRecording next = open(worker(), SECRET, Map.of());
    next.accept(STDERR, 0, "warning\n".getBytes(UTF_8));
    print(next, "same\nsame\nend");
    RecordedOutput result = next.finish(NO_OUTPUTS, true);
    print(lost, "me\n");

    assertThat(shown()).containsExactly("same", "warning", "same", "end");
    assertThat(result.stdout()).isEqualTo("same\nsame\nend");
    assertThat(new PayloadFolder(folder).get(result.evidence()).orElseThrow())
        .asString(UTF_8)
        .isEqualTo(Json.write(log()));
  }

  @Test
  void whatALostHostHadPrintedBecomesEvidence() throws Exception {
    print(open(worker(), SECRET, Map.of()), "rebooting\n");
    open(worker(), SECRET, Map.of()).abandon();

    assertThat(shown()).containsExactly("rebooting");
    assertThat(new PayloadFolder(folder).get(Json.digest(log()))).isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"made=N3wValue\n", "made=N3wValue\nmade=other\n"})
  void aScriptThatMakesASecretIsShownOnlyOnceTheSecretIsKnown(String file) throws IOException {
    OutputRecording out = open(worker(), SECRET, MAKES_SECRET);
    print(out, "+ x=N3wValue\n");
    assertThat(shown()).isEmpty();
    assertThat(log().withheld()).contains(ScriptLog.Withheld.SECRET_OUTPUT);

    assertThat(out.finish(file.getBytes(UTF_8), true).stdout()).isEqualTo("+ x=***\n");
    assertThat(shown()).containsExactly("+ x=***");
    assertThat(log().withheld()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"'', false", "made=other, false", "'', true", "mad=other, true", "made: other, true"})
  void aFailedScriptThatWasToMakeASecretShowsNoLog(String file, boolean exitedWell)
      throws IOException {
    OutputRecording out = open(worker(), SECRET, MAKES_SECRET);
    print(out, "+ x=N3wValue\n");

    assertThat(out.finish(file.getBytes(UTF_8), exitedWell))
        .isEqualTo(new RecordedOutput("", "", true, ""));
    assertThat(shown()).isEmpty();
    assertThat(log().withheld()).contains(ScriptLog.Withheld.SECRET_OUTPUT);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anotherWorkerMasksWhatOtherScriptsOfTheRunHaveGotOrMade(boolean succeeded)
      throws IOException {
    OutputRecording beside =
        worker()
            .open(attempt, "two", "web-2", StepSecrets.NONE, () -> List.of("L4terStep"), Map.of());
    print(beside, "first\n");
    OutputRecording maker = open(worker(), "postgres://app:Pa55word@db", MAKES_SECRET);
    var _ = maker.finish("made=N3wValue".getBytes(UTF_8), succeeded);
    if (succeeded) {
      var _ = maker.outputs();
    }

    print(beside, "a Pa55word b N3wValue c TjN3VmFsdWU= d L4terStep\n");

    assertThat(beside.finish(NO_OUTPUTS, true).stdout())
        .isEqualTo("first\na *** b *** c *** d ***\n");
    try (Stream<Path> stored = Files.walk(folder)) {
      assertThat(stored.filter(Files::isRegularFile))
          .allSatisfy(
              it -> assertThat(it).content(ISO_8859_1).doesNotContain("Pa55word", "N3wValue"));
    }
  }

  @Test
  void onlyAWorkerThatKnowsTheOldValueShowsOutputAfterARotation() throws IOException {
    ScriptRecorder first = worker();
    open(first, SECRET, Map.of()).close();
    print(open(first, "rotated", Map.of()), SECRET + " rotated\n");
    OutputRecording other = open(worker(), "rotated", Map.of());
    print(other, SECRET + " rotated\n" + SECRET + "\n");

    assertThat(other.finish(NO_OUTPUTS, true))
        .returns("", RecordedOutput::stdout)
        .returns(true, RecordedOutput::truncated);
    assertThat(shown()).containsExactly("*** ***");
    assertThat(log().withheld()).contains(ScriptLog.Withheld.SECRET_CHANGED);
  }

  @Test
  void aBrokenStoreLosesTheEvidenceButNotTheResult() throws IOException {
    folder = Files.createFile(folder.resolve("not-a-folder"));
    OutputRecording out = open(worker(), SECRET, Map.of());
    print(out, "done\n");

    assertThat(out.finish(NO_OUTPUTS, true)).isEqualTo(new RecordedOutput("done\n", "", false, ""));
    assertThat(out.isLogMissing()).isTrue();
  }

  @Test
  void aLogThatTheStoreTakesAtLastIsNotMissing() throws IOException {
    folder = Files.createFile(folder.resolve("not-yet-a-folder"));
    OutputRecording out = open(worker(), SECRET, Map.of());
    print(out, "done\n");
    Files.delete(folder);

    assertThat(out.finish(NO_OUTPUTS, true).evidence()).isNotEmpty();
    assertThat(out.isLogMissing()).isFalse();
  }

  @Test
  void linesAreTrimmedAndBlankOnesDropped() {
    OutputRecording out =
        open(
            worker(),
            SECRET,
            Map.of("tenants", new DeclaredOutput(DeclaredOutput.Type.LINES, false)));
    var _ =
        out.finish("tenants<<END\n\uFEFFacme\r\n   \nglobex, inc \nEND\n".getBytes(UTF_8), true);

    assertThat(out.outputs()).containsEntry("tenants", List.of("acme", "globex, inc"));
  }

  private ScriptRecorder worker() {
    PayloadFolder store = new PayloadFolder(folder);
    HistoryKeys keys = new HistoryKeys(KEY, List.of(KEY), Optional.empty());
    return new ScriptRecorder(
        Optional.of(store),
        Journal.NONE,
        new HandedSecrets(Optional.of(store), Optional.of(keys)),
        InstantSource.system());
  }

  private OutputRecording open(
      ScriptRecorder worker, String secret, Map<String, DeclaredOutput> declared) {
    return worker.open(
        attempt,
        "one",
        "web-1",
        new StepSecrets(Map.of("KEY", secret), Optional.empty()),
        List::of,
        declared);
  }

  private static void print(OutputRecording out, String text) {
    out.accept(STDOUT, 0, text.getBytes(UTF_8));
    out.publish();
  }

  private ScriptLog log() throws IOException {
    RunReference run = attempt.call().run();
    ScriptLogs logs = new ScriptLogs(new PayloadFolder(folder), run.workflowId(), run.firstRunId());
    assertThat(logs.ids()).hasSize(1);
    return logs.read(logs.ids().getFirst()).orElseThrow();
  }

  private List<String> shown() throws IOException {
    return log().markedAfter(0).stream().map(OutputLine::text).toList();
  }

  @Test
  void outputInTheRunnersEncodingIsReadableAndMasked() {
    Charset shiftJis = Charset.forName("Shift_JIS");
    OutputRecording out = open(ScriptRecorder.NONE, SECRET, Map.of()).decoding(shiftJis);

    out.accept(STDOUT, 0, ("表示 " + SECRET + "\n").getBytes(shiftJis));

    assertThat(out.finish(NO_OUTPUTS, true).stdout()).isEqualTo("表示 ***\n");
  }
}
