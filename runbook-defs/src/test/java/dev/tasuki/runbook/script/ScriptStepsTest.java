package dev.tasuki.runbook.script;

import static dev.tasuki.runbook.script.ScriptRunbooks.HEAD;
import static dev.tasuki.runbook.script.ScriptRunbooks.actions;
import static dev.tasuki.runbook.script.ScriptRunbooks.check;
import static dev.tasuki.runbook.script.ScriptRunbooks.errors;
import static dev.tasuki.runbook.script.ScriptRunbooks.pinned;
import static dev.tasuki.runbook.script.ScriptRunbooks.reading;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.catalogue.script.RunScript;
import dev.tasuki.runbook.check.FilesChecker;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.expression.Bindings;
import dev.tasuki.runbook.expression.Expressions;
import dev.tasuki.runbook.format.Formatter;
import dev.tasuki.runbook.input.ChangedInputs;
import dev.tasuki.runbook.input.Inputs;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Problems;
import dev.tasuki.values.yaml.SourceText;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScriptStepsTest {
  private static final String CHANGE =
      HEAD
          + """
          lock: hosts
          steps:
            - id: change
              gate: Change it?
              undo: { none: It cannot be undone. }
          """;

  @Test
  void aDiskCanBePolledWithoutAGate() {
    String steps =
        """
        - id: free
          action: script.read            # script.run changes things
          with:
            runner: app-hosts
            host: ${params.host}
            env: { DIR: "${params.dir}" }
            script: |
              echo "percent=$(df --output=pcent "$DIR" | tr -dc 0-9)" >> "$TASUKI_OUTPUT"
          until: int(result.outputs.percent) < 80
          within: 10m
        """;
    assertThat(check(HEAD + "steps:\n" + steps).problems()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "${params.dir}",
        "${limits.most}",
        "echo ${A:-${B}} $${C} $$${D} $$",
        "echo '${'",
        "${}",
        "echo \"${#a[@]}\" '${' 日本語\n\tx\n"
      })
  void theWorkerGetsTheTextAsItIsWrittenAlsoFromABlockAndAnUndo(String text) {
    String block =
        """
        block: part
        title: A part
        parameters: { dir: { type: string } }
        limits: { most: { type: int, default: 3, description: How many. } }
        steps:
          - id: change
            action: script.run
            with: { runner: hosts, script: TEXT, probe: TEXT, env: { A: b } }
            undo:
              - { action: script.run, with: { runner: hosts, script: TEXT, probe: TEXT } }
        """
            .replace("TEXT", Json.write(text));
    String caller =
        HEAD + "lock: a\nsteps: [{ id: use, gate: Go, run: part, with: { dir: reboot } }]";

    assertThat(actions(check(caller, block)))
        .hasSize(2)
        .allSatisfy(step -> {
          RunScript.Input input =
              Inputs.decode(
                  RunScript.CONTRACT,
                  Json.tree(Expressions.renderTree(step.with(), Bindings.of(Map.of()))));
          assertThat(input.script()).isEqualTo(text);
          assertThat(input.probe()).contains(text);
          assertThat(WrittenScript.of(step.action(), step.with())).contains(input.code());
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          interpreter: "${params.dir}" | without quotes or templates
          interpreter: "sh; reboot" | without quotes or templates
          identity: "${params.host}" | takes no template
          env: "${ {params.dir: params.dir} }" | must be literal
          secrets: "${dyn(params.dir)}" | must be literal
          env: { "${params.dir}": x } | not a valid name
          env: { BASH_ENV: x } | is reserved
          env: { A: "${optional.of(params.dir)}" } | orValue
          secrets: { LD_PRELOAD: "secret:runner/a" } | is reserved
          secrets: { A: hunter2 } | secret
          secrets: { A: "secret:runner/${params.dir}" } | secret
          env: { A: x }, secrets: { A: "secret:runner/a" } | in both
          outputs: { a: integer } | unknown type
          outputs: { a-b: int } | not a valid name
          outputs: { a: optional secret } | cannot be optional
          outputs: "${params.dir}" | takes no template
          exitCodes: [256] | not an exit code
          exitCodes: ["${size(params.dir)}"] | takes no template
          probe: date | no input
          file: a.sh | cannot both be given
          """)
  void aWrongInputGetsOneError(String input, String error) {
    assertThat(errors(check(reading("script: date, " + input))))
        .singleElement()
        .asString()
        .contains(error)
        .doesNotContain("hunter2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"echo ", "echo  "})
  void emojiAreReadWhereverTheyStand(String start) {
    String script = start + "🙂".repeat(2000);
    String runbook = reading("script: " + script);
    assertThat(ScriptRunbooks.scripts(check(runbook))).containsExactly(script);
    assertThat(Formatter.format(new SourceText("a.yaml", runbook), new Problems()))
        .contains(runbook);
  }

  @Test
  void aScriptThatOnlyChecksNeedsNoReader() {
    String inputs = "script: date, host: '${params.host}', env: { DIR: '${params.dir}' }";
    assertThat(check(reading(inputs)).problems()).isEmpty();
    assertThat(check(reading(inputs + ", outputs: { a: int }")).problems())
        .extracting(Problem::code)
        .containsExactly(RunbookError.UNUSED);
  }

  @Test
  void aScriptNeitherHasNorIsTheProbeOfAStep() {
    String probe =
        "\n    probe: { action: script.read, with: { runner: a, script: date }, happened: result.truncated }";
    assertThat(
            errors(
                check(
                    CHANGE
                        + "    action: script.run\n    with: { runner: a, script: date }"
                        + probe)))
        .singleElement()
        .asString()
        .contains("probeFile");
    assertThat(
            errors(check(CHANGE + "    action: kubernetes.cordon\n    with: { node: a }" + probe)))
        .singleElement()
        .asString()
        .contains("probe of another action");
  }

  @Test
  void numbersAndWordsThatYamlWouldConvertStayAsTheyAre() {
    Step.Action step =
        actions(check(reading("script: true, env: { V: 1.30, N: '${size(params.dir)}' }")))
            .getFirst();
    assertThat(step.with())
        .containsEntry("script", "true")
        .containsEntry("env", Map.of("V", "1.30", "N", "${size(params.dir)}"));
  }

  @Test
  void aBlockTakesItsRunnerOnlyAsAConstantAndItsInterpreterNotAtAll() {
    String block =
        """
        block: part
        title: A part
        parameters: { given: { type: name } }
        steps: [{ action: script.read, with: { script: date, runner: "${params.given}" } }]
        """;
    String caller = HEAD + "steps: [{ id: use, run: part, with: { given: hosts } }]";
    assertThat(errors(check(caller, block))).isEmpty();
    assertThat(errors(check(caller.replace("hosts", "'${params.host}'"), block)))
        .anyMatch(error -> error.contains("takes no template"));
    assertThat(check(caller, block.replace("runner:", "runner: a, interpreter:")).runbooks())
        .isEmpty();
  }

  @Test
  void onlyARunbooksTemplateInAScriptGetsAWarning() {
    assertThat(check(reading("script: 'ls ${params.dir}'")).problems())
        .extracting(Problem::code)
        .contains(RunbookError.LOOKS_LIKE_EXPRESSION);
    assertThat(check(reading("script: './run.sh ${target} state.json'")).problems())
        .extracting(Problem::code)
        .doesNotContain(RunbookError.LOOKS_LIKE_EXPRESSION);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          secrets: { A: "${steps.look.outputs.password}" } |
          env: { A: "${steps.look.outputs.percent + size(steps.look.outputs.names)}" } |
          env: { A: "${steps.look.outputs.note.orValue(params.dir)}" } |
          env: { A: "${steps.look.outputs.password}" } | takes no secret
          env: { A: "x${steps.look.outputs.password}" } | secret
          secrets: { A: "${steps.look.stdout}" } | secret
          env: { A: "${steps.look.outputs.precent}" } | "percent"
          env: { A: "${steps.look.outputs.percent + params.dir}" } | int
          """)
  void declaredOutputsHaveTypes(String use, @Nullable String error) {
    FilesChecker.Checked checked =
        check(
            reading(
                    "script: date, outputs: { percent: int, password: secret, names: lines, note: optional string }")
                + "  - { action: script.read, with: { runner: hosts, script: date, outputs: { percent: bool }, "
                + use
                + " } }");
    if (error == null) {
      assertThat(actions(checked))
          .extracting(step -> pinned(checked).facts(step.action(), step.with()).output())
          .doesNotHaveDuplicates();
    } else {
      assertThat(errors(checked)).singleElement().asString().contains(error);
    }
  }

  @Test
  void aChangingScriptNeedsAGateAndItsRiskCanOnlyRise() {
    String run = CHANGE + "    action: script.run\n    with: { runner: hosts, script: reboot }\n";
    assertThat(errors(check(run))).isEmpty();
    assertThat(errors(check(run + "    risk: dangerous"))).isEmpty();
    assertThat(check(run + "    risk: reversible").problems())
        .extracting(Problem::code)
        .contains(RunbookError.RISK_LOWERED);
    assertThat(errors(check(run.replace("    gate: Change it?\n", ""))))
        .singleElement()
        .asString()
        .contains("gate");
    assertThat(errors(check(reading("script: date").replace("id: look", "id: look, gate: Look"))))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kubernetes.exec | command: a, again: never, namespace: a, pod: a | exitCode == 0 | uid
          kubernetes.run-job | image: a, namespace: a, args: [a] | succeeded | job
          aws.ssm.run-command | document: A, instanceIds: [i-1] | ok | commandId
          """)
  void aCheckedCommandIsVerified(String action, String with, String outcome, String other) {
    String command = CHANGE + "    action: %s\n    with: { %s }\n".formatted(action, with);
    String then = "  - message: It failed.\n    assert: ";
    assertThat(errors(check(command + then + "steps.change." + outcome))).isEmpty();
    assertThat(
            errors(
                check(
                    command
                        + "  - set: { good: steps.change."
                        + outcome
                        + " }\n"
                        + then
                        + "vars.good")))
        .isEmpty();
    assertThat(
            errors(
                check(command + "  - { action: script.read, with: { runner: a, script: date } }")))
        .isEmpty();
    assertThat(errors(check(command + then + "steps.change." + other + " != ''")))
        .singleElement()
        .asString()
        .contains("assert: steps.change.");
    assertThat(errors(check(command + "    within: 1m\n    until: result." + outcome)))
        .anyMatch(error -> error.contains("script.read"));
  }

  @Test
  void aRetryChangesValuesButNoCode() {
    SortedMap<String, Object> ran =
        new TreeMap<>(Map.of("runner", "a", "script", "date", "env", Map.of("A", "1")));
    Function<Map<String, Object>, List<Text>> retry =
        changes ->
            new ChangedInputs(StandardCatalogue.get())
                .complaints(RunScript.NAME, ran, new TreeMap<>(changes));
    assertThat(retry.apply(Map.of("env", Map.of("A", "2"), "host", "b"))).isEmpty();
    assertThat(
            retry.apply(
                Map.of(
                    "env",
                    Map.of("B", "2"),
                    "script",
                    "a",
                    "probe",
                    "a",
                    "interpreter",
                    "a",
                    "runner",
                    "b",
                    "identity",
                    "a")))
        .hasSize(6);
  }
}
