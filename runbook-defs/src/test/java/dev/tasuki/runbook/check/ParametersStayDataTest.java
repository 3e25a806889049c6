package dev.tasuki.runbook.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.catalogue.StandardCatalogue;
import dev.tasuki.values.problem.Problem;
import dev.tasuki.values.problem.Severity;
import dev.tasuki.values.yaml.SourceText;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ParametersStayDataTest {
  private static final String FREE = "{ type: text }";
  private static final String REFUSAL = "the parameter \"x\"";

  private static List<String> errors(String parameter, String step, SourceText... others) {
    String runbook =
        """
        runbook: any
        target: cluster
        parameters:
          x: %s
        steps:
          - id: all
            gate: Run it?
            verify: { none: It is a test. }
            steps:
        %s
        """
            .formatted(parameter, step.indent(6));
    return FilesChecker.check(
            List.of(List.of(new SourceText("any.yaml", runbook)), List.of(others)),
            StandardCatalogue.get())
        .problems()
        .stream()
        .filter(problem -> problem.severity() == Severity.ERROR)
        .map(Problem::message)
        .toList();
  }

  private static String script(String value, String text) {
    return """
    - id: work
      undo: { none: It is a test. }
      action: script.run
      with:
        runner: hosts
        interpreter: bash
        unbound: It is a test.
        env: { X: "%s" }
        script: |
    %s
    """
        .formatted(value, text.indent(6));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "sh -c \"$X\"",
        "sudo -u app /bin/bash -euo pipefail -c \"cd /srv && ${X}\"",
        "kubectl -n shop exec api -- sh -c \"$X\"",
        "su - app -c \"$X\"",
        "eval \"$X\"",
        "if true; then eval $X; fi",
        "$X",
        "sudo ${X:-uptime} --now",
        "out=$($X)",
        "cmd=\"$X\"\n$cmd",
        "sh -c 'eval \"$X\"'",
        "echo \"$X\" | sh",
        "printf '%s\\n' \"$X\" | sudo bash -e",
        "bash <<< \"$X\"",
        "sh <<EOF\n$X\nEOF",
        "ssh -p 22 app-1 \"$X\""
      })
  void aFreeParameterThatAShellRunsIsRefused(String text) {
    assertThat(errors(FREE, script("${params.x}", text)))
        .singleElement()
        .asString()
        .contains(REFUSAL);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "systemctl restart \"$X\"",
        "sh -c 'systemctl restart \"$X\"'",
        "sh -c 'systemctl restart \"$1\"' sh \"$X\"",
        "sh -c \"systemctl restart \\\"\\$X\\\"\"",
        "sh ./restart.sh -c \"$X\"",
        "grep -c \"$X\" log",
        "eval \"$(lookup \"$X\")\"",
        "eval \"restart ${X@Q}\"",
        "\"$X/bin/restart\"",
        "NAME=$X restart",
        "echo \"$X\" | sha256sum",
        "echo \"$X\" | sh ./read.sh",
        "echo sh -c \"$X\" # eval $X",
        "cat <<EOF\n$X\nEOF",
        "sh <<'EOF'\necho \"$X\"\nEOF",
        "ssh \"$X\" uptime",
        "for one in $X; do echo \"$one\"; done",
        "names=($X)",
        "case \"$X\" in start|stop) sh -c \"app $X\" ;; esac",
        "$XY"
      })
  void aParameterThatStaysDataIsAccepted(String text) {
    assertThat(errors(FREE, script("${params.x}", text))).isEmpty();
  }

  @Test
  void aParameterThatStandsInForAnAnswerIsRefused() {
    String form =
        """
        - id: values
          when: params.x == ''
          ask: { text: Which?, who: ["@sre"], fields: { x: { type: string } } }
        """;

    assertThat(errors(FREE, form + script("${steps.values.x.orValue(params.x)}", "sh -c \"$X\"")))
        .singleElement()
        .asString()
        .contains(REFUSAL);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      quoteCharacter = '~',
      textBlock =
          """
          { type: string, choices: [uptime, date] }  ¦ ${params.x}                     ¦ 0
          { type: int }                              ¦ sleep ${params.x}               ¦ 0
          { type: name }                             ¦ restart ${params.x}             ¦ 0
          { type: string, pattern: '[a-z]+' }        ¦ restart ${params.x}             ¦ 0
          { type: string }                           ¦ ${params.x == '' ? 'a' : 'b'}   ¦ 0
          { type: string, pattern: '.*' }            ¦ ${params.x}                     ¦ 1
          { type: string, optional: true }           ¦ ${params.x.orValue('')}         ¦ 1
          { type: list, of: string }                 ¦ ${params.x.join(';')}           ¦ 1
          """)
  void onlyTextOfTheCallersChoiceIsFree(String parameter, String value, int refusals) {
    assertThat(errors(parameter, script(value, "sh -c \"$X\"")))
        .hasSize(refusals)
        .allMatch(error -> error.contains(REFUSAL));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '¦',
      quoteCharacter = '~',
      textBlock =
          """
          kubernetes.exec: { namespace: a, pod: b, command: shell, args: [-c, "${params.x}"] }                  ¦ 1
          kubernetes.exec: { namespace: a, pod: b, command: env, args: [sh, -c, "ls ${params.x}"] }             ¦ 1
          kubernetes.exec: { namespace: a, pod: b, command: shell, args: [-c, 'ls "$1"', sh, "${params.x}"] }   ¦ 0
          kubernetes.exec: { namespace: a, pod: b, command: grep, args: [-c, "${params.x}"] }                   ¦ 0
          aws.ssm.run-command: { document: AWS-RunShellScript, parameters: { commands: ["${params.x}"] } }      ¦ 1
          aws.ssm.run-command: { document: Prune, parameters: { commands: ["${params.x}"] } }                   ¦ 0
          """)
  void actionsThatRunCommandsAreCheckedToo(String call, int refusals) {
    assertThat(errors(FREE, "- id: work\n  undo: { none: It is a test. }\n  " + call))
        .filteredOn(error -> error.contains(REFUSAL))
        .hasSize(refusals);
  }

  @Test
  void aBlockIsJudgedByWhatItsCallerPasses() {
    SourceText block =
        new SourceText(
            "shell.yaml",
            "block: shell\nparameters:\n  code: { type: text }\nsteps:\n"
                + script("${params.code}", "eval \"$X\"").indent(2));

    assertThat(errors(FREE, "- { id: use, run: shell, with: { code: uptime } }", block)).isEmpty();
    assertThat(errors(FREE, "- { id: use, run: shell, with: { code: \"${params.x}\" } }", block))
        .singleElement()
        .asString()
        .contains(REFUSAL);
  }
}
