package dev.tasuki.activities.dispatch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.script.Preview;
import dev.tasuki.catalogue.script.PreviewScript;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.protocol.activity.ExecutionReport;
import dev.tasuki.protocol.activity.FailureDetails;
import dev.tasuki.runs.start.Target;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.type.FileReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Previews and the changes that take them, called through Temporal and run by a real shell. */
@EnabledOnOs(OS.LINUX)
final class PreviewHandlerTest {
  private static final Map<String, Object> WITH_KEY =
      Map.of("secrets", Map.of("KEY", "secret:runner/key"));

  private final Path folder;
  @AutoClose private final ScriptWorker worker;

  PreviewHandlerTest(@TempDir Path folder) {
    this.folder = folder;
    this.worker = new ScriptWorker(folder, "state", true);
  }

  @Test
  void whatIsShownIsMaskedAndTheChangeStillGetsTheExactFile() {
    ActionAnswer answer =
        answer(
            """
            coloured=$(echo $KEY | sed 's/./&\033[1m/4')
            printf '\033[31m-/+ db\033[0m\\n  password = (sensitive value)\\n  note = %s\\n' $coloured
            echo $KEY >$TASUKI_FILES/plan
            printf '%s\\n' file=$TASUKI_FILES/plan destroyed=1 forecast=true losses=db-$coloured \\
              'summary<<END' 'Sets token =' abcdef123456 END >>$TASUKI_OUTPUT
            """,
            WITH_KEY);

    Preview preview = Json.convert(answer.output(), Preview.class);
    assertThat(preview.text()).isEqualTo("-/+ db\n  password = (sensitive value)\n  note = ***\n");
    assertThat(whole(preview)).isEqualTo(preview.text());
    assertThat(preview.summary()).isEqualTo("Sets token = (hidden)");
    assertThat(preview.losses()).containsExactly("db-(hidden)");
    assertThat(preview.destroyed()).contains(1L);
    assertThat(preview.added()).isEmpty();
    assertThat(preview.forecast()).isTrue();
    assertThat(preview.truncated()).isFalse();
    assertThat(preview.file().flatMap(FileReference::parse).orElseThrow().secret()).isTrue();
    assertThat(answer.alterations().parts()).containsOnlyKeys("text", "summary", "losses");

    run(RunScript.NAME, "cp $TASUKI_PREVIEW applied", Map.of("preview", answer.output()));
    assertThat(folder.resolve("applied")).hasContent("Zq7Wx9Kj2Vb5");
  }

  @Test
  void aLongPreviewIsKeptWholeAndItsResultHasTheBeginning() {
    ActionAnswer answer =
        answer(
            """
            seq -f '- resource.%g' 40000; echo $KEY; seq -f '+ resource.%g' 40000
            { echo 'losses<<END'; seq -f resource.%g 4000; echo END; } >>$TASUKI_OUTPUT
            """,
            WITH_KEY);

    Preview preview = Json.convert(answer.output(), Preview.class);
    assertThat(whole(preview).lines().toList()).hasSize(80_001).element(40_000).isEqualTo("***");
    assertThat(whole(preview)).startsWith(preview.text());
    assertThat(preview.text()).hasSizeBetween(7_900, Preview.LONGEST_TEXT).endsWith("\n");
    assertThat(preview.truncated()).isTrue();
    assertThat(preview.losses()).hasSize(20).endsWith("resource.20");
    assertThat(preview.moreLosses()).isEqualTo(3_980);
    assertThat(answer.alterations().parts()).containsOnlyKeys("text", "losses");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          head -c 5242881 /dev/zero   | added=1                  | larger than 5 MiB
          true                        | destroyed=-1             | whole number of 0 or more
          true                        | added=                   | whole number of 0 or more
          true                        | forecast=yes             | write true or false
          true                        | nothing=true changed=2   | only if there is nothing to do
          true                        | destroyed=0 losses=db    | destroyed=0 beside losses
          true                        | forcast=true             | which a preview does not have
          touch a                     | file=a open-file=a       | only one file
          """)
  void aPreviewThatNobodyCouldRelyOnFails(String script, String outputs, String words) {
    assertThat(
            run(
                PreviewScript.NAME,
                script + "; printf '%s\\n' " + outputs + " >>$TASUKI_OUTPUT",
                Map.of()))
        .isInstanceOfSatisfying(
            ExecutionReport.Failed.class,
            failed -> assertThat(failed.why().english()).contains(words));
  }

  @Test
  void onlyTheLackOfAnApprovalAsksForOneAndLeavesThePlaceUntouched() {
    String reserve = ActionPhase.RESERVE.activityOf(PreviewScript.NAME);

    try (ScriptWorker strict = new ScriptWorker(folder, "state")) {
      FailureDetails unlisted = strict.temporal.failureOf(reserve, call("true", Map.of()));
      FailureDetails forbidden =
          strict.temporal.failureOf(reserve, call("true", Map.of("host", "db")));

      assertThat(unlisted.code()).isEqualTo(RunbookError.PREVIEW_NEEDS_APPROVAL.id());
      assertThat(unlisted.untouched()).isTrue();
      assertThat(forbidden.code()).isEqualTo(RunbookError.NOT_LISTED.id());
    }
    assertThat(folder.resolve("state")).doesNotExist();
  }

  @Test
  void aFailedChangeWithAPreviewIsNotRepeatedBesideItsDaemon() {
    Map<String, Object> previewed = Map.of("preview", answer("echo plan", Map.of()).output());
    ActionCall call =
        call("mkfifo up; setsid sh -c 'echo >up; exec sleep 120' & read x <up; exit 1", previewed);
    Optional<Execution.Reserved> reserved = start(RunScript.NAME, call);
    String follow = ActionPhase.FOLLOW.activityOf(RunScript.NAME);
    ActionCall briefly =
        call.about(execution(reserved, Duration.ofSeconds(1), Execution.Stage.OPEN));

    ExecutionReport report;
    do {
      report = worker.temporal.call(follow, briefly, ExecutionReport.class);
    } while (report instanceof ExecutionReport.Running running && running.line().isEmpty());

    assertThat(Json.write(report)).contains("shell.left-behind");
    assertThat(
            worker
                .temporal
                .failureOf(
                    ActionPhase.RESERVE.activityOf(RunScript.NAME), Calls.with(call, "group", 2))
                .code())
        .isEqualTo(RunbookError.SCRIPT_RUNNING.id());
    assertThat(
            worker.temporal.call(
                follow,
                call.about(execution(reserved, Duration.ZERO, Execution.Stage.STOPPING)),
                ExecutionReport.class))
        .isInstanceOf(ExecutionReport.Failed.class);
  }

  private String whole(Preview preview) {
    return new String(
        worker.files.content(FileReference.parse(preview.whole()).orElseThrow()), UTF_8);
  }

  private ActionAnswer answer(String script, Map<String, Object> more) {
    ExecutionReport report = run(PreviewScript.NAME, script, more);
    assertThat(report).isInstanceOf(ExecutionReport.Succeeded.class);
    return ((ExecutionReport.Succeeded) report).answer();
  }

  private ExecutionReport run(String action, String script, Map<String, Object> more) {
    ActionCall call = call(script, more);
    Optional<Execution.Reserved> reserved = start(action, call);
    ExecutionReport report =
        worker.temporal.call(
            ActionPhase.FOLLOW.activityOf(action),
            call.about(open(reserved)),
            ExecutionReport.class);
    worker.temporal.call(
        ActionPhase.RELEASE.activityOf(action), call.about(open(reserved)), Boolean.class);
    return report;
  }

  private Optional<Execution.Reserved> start(String action, ActionCall call) {
    Optional<Execution.Reserved> reserved =
        Optional.of(
            worker.temporal.call(
                ActionPhase.RESERVE.activityOf(action), call, Execution.Reserved.class));
    worker.temporal.call(action, call.about(open(reserved)), ActionAnswer.class);
    return reserved;
  }

  private static ActionCall call(String script, Map<String, Object> more) {
    SortedMap<String, Object> input = new TreeMap<>(more);
    input.putAll(Map.of("runner", "hosts", "script", script));
    return Calls.with(Calls.of(input), "target", Target.none()).about(open(Optional.empty()));
  }

  private static Execution open(Optional<Execution.Reserved> reserved) {
    return execution(reserved, Duration.ofMinutes(2), Execution.Stage.OPEN);
  }

  private static Execution execution(
      Optional<Execution.Reserved> reserved, Duration timeLeft, Execution.Stage stage) {
    return new Execution(1, reserved, timeLeft, stage, false, Optional.empty());
  }
}
