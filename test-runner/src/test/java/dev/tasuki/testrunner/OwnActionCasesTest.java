package dev.tasuki.testrunner;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.testing.PluginJars;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code tasuki test} with a workflow, and with a plug-in whose jar has no code at all. */
final class OwnActionCasesTest {
  private static final String SETTINGS =
      """
      plugins: { folder: plugins }
      workflows:
        billing.drain: { namespace: b, task-queue: q, type: Drain, risk: disruptive, outputs: { moved: int }, undo: billing.refill }
        billing.refill: { namespace: b, task-queue: q, type: Refill, risk: disruptive }
      """;
  private static final String RUNBOOK =
      """
      runbook: drain
      title: Drain the queue
      category: batch
      owner: "@sre"
      target: cluster
      lock: queue
      parameters: { percent: { type: int, default: 0, description: The share. } }
      steps:
        - { id: flag, action: flags.set, with: { percent: "${params.percent}" } }
        - { id: drain, gate: Drain it, action: billing.drain }
        - finish: { outcome: done, message: "Moved ${steps.drain.moved}." }
      """;
  private static final String CASES =
      """
      test: drain
      given:
        answers: { flag: { previous: true } }
        responders: [ { at: drain, by: hanako, approve: true } ]
      cases:
        - name: lost attempts are probed and attached to
          answers:
            flag: { crash: after }
            drain: { crash: after, then: { moved: 3 } }
          expect: { outcome: done, ran: [flag, drain], message: Moved 3. }
        - name: a failed workflow is undone, and the flag gets its old value
          answers: { drain: { error: failed } }
          more-responders: [ { at: drain, by: taro, choose: abort } ]
          expect: { outcome: aborted, undone: [drain, flag], inputs: { flag/undo: { previous: true } } }
        - name: an input out of bounds is corrected, and a refused start is not undone
          params: { percent: 101 }
          answers: { drain: { error: denied } }
          responders:
            - { at: flag, by: taro, choose: retry, input: { percent: "7" } }
            - { at: drain, by: hanako, approve: true }
            - { at: drain, by: taro, choose: abort }
          expect: { outcome: aborted, undone: [flag], inputs: { flag: { percent: 7 } } }
      """;

  private static String input(String field) {
    return "\"input\": {\"type\": \"record\", \"fields\": [{" + field + "}]}";
  }

  @Test
  void ownActionsAreSimulatedAlsoWithoutTheOtherSettings(@TempDir Path folder) throws IOException {
    PluginJars.ofContracts(
        folder.resolve("plugins/flags.jar"),
        PluginJars.contract(
            "flags.set",
            "\"undo\": \"flags.restore\", \"repeat\": \"probe\", \"probe\": true",
            input("\"name\": \"percent\", \"type\": \"int\", \"max\": \"100\"")),
        PluginJars.contract("flags.restore", input("\"name\": \"previous\", \"type\": \"bool\"")));
    Path settings = Files.writeString(folder.resolve("tasuki.yml"), SETTINGS);
    Files.writeString(folder.resolve("drain.yaml"), RUNBOOK);
    Files.writeString(folder.resolve("drain.test.yaml"), CASES);
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    int code =
        RunbookTestApplication.run(
            List.of(
                "--settings",
                settings.toString(),
                "--only-actions",
                "--min-coverage",
                "100",
                folder.toString()),
            Map.of(),
            false,
            new PrintStream(out, true, UTF_8));

    assertThat(code).as(out.toString(UTF_8)).isZero();
  }
}
