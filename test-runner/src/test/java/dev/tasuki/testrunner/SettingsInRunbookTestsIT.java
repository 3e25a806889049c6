package dev.tasuki.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Settings and own steps, run by the real interpreter. */
final class SettingsInRunbookTestsIT {
  private static final Map<String, String> FILES =
      Map.of(
          "tasuki.yml",
          """
          clusters: { prod-a: {}, prod-b: {} }
          systems:
            cache:
              kind: http
              url: https://cache.example.com
              requests: [{ method: POST, path: /purge, risk: reversible, idempotency-header: Key }]
          runbook-settings:
            aside:
              targets: { prod-a: { limits: { most: 5 }, parameters: { pods: 4 } } }
              steps:
                before-change: [{ id: first, run: mark }]
                after-verify: [{ id: good, run: mark }]
                on-failure: [{ id: bad, run: mark }]
                finally: [{ id: always, run: mark }]
          """,
          "mark.yaml",
          "block: mark\nsteps: [{ id: it, action: kubernetes.cordon, with: { node: other } }]",
          "aside.yaml",
          """
          runbook: aside
          title: Set a node aside
          category: node
          owner: "@sre"
          target: cluster
          parameters: { pods: { type: int, default: 1 } }
          limits: { most: { type: int, default: 2 } }
          steps:
            - { assert: params.pods <= limits.most, message: "More than ${limits.most}." }
            - { id: own, action: kubernetes.cordon, with: { node: n1 } }
            - finish: { outcome: done, message: "${params.pods} of at most ${limits.most}." }
          """,
          "aside.test.yaml",
          """
          test: aside
          cases:
            - name: one target has its own limit and default
              target: { name: prod-a }
              expect: { outcome: done, message: 4 of at most 5, ran: [first/it, own], finally: [good/it, always/it] }
            - name: another target keeps the limit
              target: { name: prod-b }
              params: { pods: 4 }
              expect: { outcome: refused, message: More than 2, ran: [], finally: [bad/it, always/it] }
            - name: a diagnosis runs no own step
              mode: diagnose
              expect: { outcome: done, ran: [] }
          """,
          "purge.yaml",
          """
          runbook: purge
          title: Purge the cache
          category: release
          owner: "@sre"
          target: none
          steps:
            - id: purge
              gate: Purge it?
              action: http.request
              with: { system: cache, method: POST, path: /purge }
              undo: { none: It fills again. }
          """,
          "purge.test.yaml",
          """
          test: purge
          cases:
            - name: a lost request is repeated as tasuki.yml declares
              answers: { purge: { crash: after } }
              responders: [{ at: purge, by: hanako, approve: true }]
              expect: { outcome: done }
          """,
          "parent.yaml",
          """
          runbook: parent
          title: Run it as a child
          category: node
          owner: "@sre"
          target: cluster
          steps: [{ id: child, run: aside, target: prod-a, with: { pods: 5 } }]
          """,
          "parent.test.yaml",
          """
          test: parent
          cases:
            - name: a child has the limit of its own target
              target: { name: prod-b }
              expect: { outcome: done }
          """);

  @Test
  void eachCaseRunsWithTheSettingsOfItsTarget(@TempDir Path folder) throws IOException {
    for (Map.Entry<String, String> file : FILES.entrySet()) {
      Files.writeString(folder.resolve(file.getKey()), file.getValue());
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();

    int code =
        RunbookTestApplication.run(
            List.of("--settings", folder.resolve("tasuki.yml").toString(), folder.toString()),
            Map.of(),
            false,
            new PrintStream(out, true, StandardCharsets.UTF_8));

    assertThat(out.toString(StandardCharsets.UTF_8)).contains("5 cases, all passed");
    assertThat(code).isZero();
  }
}
