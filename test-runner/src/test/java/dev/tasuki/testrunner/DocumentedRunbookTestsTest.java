package dev.tasuki.testrunner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.runbook.library.Library;
import dev.tasuki.testing.MarkdownPage;
import dev.tasuki.testrunner.result.CaseResult;
import dev.tasuki.testrunner.result.RunbookTestText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the pages on tests and on scripts show is what runs. */
final class DocumentedRunbookTestsTest {
  private static final Path DOCS = Path.of("..", "docs");

  @Test
  void theExampleOfThePageRunsAndPasses() throws Exception {
    Path example = DOCS.resolve("examples").resolve("node-drain.test.yaml");
    assertThat(Files.readString(DOCS.resolve("write/testing-runbooks.md")))
        .contains(Files.readString(example));
    assertPasses(example);
  }

  @Test
  void theShellProcedurePassesItsTest(@TempDir Path folder) throws Exception {
    saveFilesOf("write/shell-procedure.md", folder);
    assertPasses(folder.resolve("site-switch.test.yaml"));

    List<String> blocks = MarkdownPage.of("docs/write/shell-procedure.md").blocks("yaml");
    String withEarlyEndAndCleanup =
        blocks
            .getFirst()
            .replace("  - id: publish", blocks.get(2) + "  - id: publish")
            .replace("  - id: served", blocks.get(3) + "  - id: served");
    assertThat(withEarlyEndAndCleanup).contains("finish:", "finally:");
    Files.writeString(folder.resolve("site-switch.yaml"), withEarlyEndAndCleanup);
    assertPasses(folder.resolve("site-switch.test.yaml"));

    String withTaskAndReview =
        blocks.getFirst().replace("      - id: backup", blocks.get(5) + "      - id: backup")
            + blocks.get(4);
    Files.writeString(folder.resolve("site-switch.yaml"), withTaskAndReview);
    String rollback =
        """
        test: site-switch
        cases:
          - name: a responder chooses the rollback after the last step
            params: { version: v2 }
            answers:
              before: { outputs: { release: releases/v1 } }
              served: { exitCode: 0 }
            responders:
              - { at: publish, by: hanako, approve: true }
              - { at: tell, by: hanako, answer: {} }
              - { at: review, by: hanako, answer: { keep: false } }
            expect: { outcome: failed, undone: [link] }
        """;
    assertPasses(Files.writeString(folder.resolve("site-switch.test.yaml"), rollback));
  }

  @Test
  void aFileIsPutBackFromItsCopyAndNotFromShortenedOutput(@TempDir Path folder) throws Exception {
    saveFilesOf("write/scripts.md", folder);
    String test =
        """
        test: raise-pool
        cases:
          - name: the service does not become healthy
            answers:
              save: { outputs: { copy: app.conf.Ab3 }, stdout: pool=5, truncated: true }
              healthy: { exitCode: 1 }
            responders: [{ at: edit, by: hanako, approve: true }]
            expect:
        """;
    Path cases = folder.resolve("raise-pool.test.yaml");
    assertPasses(Files.writeString(cases, test + "      { ran: [save, raise], undone: [raise] }"));

    Path runbook = folder.resolve("raise-pool.yaml");
    Files.writeString(runbook, Files.readString(runbook).replace("outputs.copy", "stdout"));
    assertPasses(Files.writeString(cases, test + "      { ran: [save], undone: [] }"));
  }

  @Test
  void theAnswerOfASecretFileIsSecret(@TempDir Path folder) throws Exception {
    saveFilesOf("write/files.md", folder);
    String test =
        """
        test: renew-keystore
        cases:
          - name: the keystore is installed
            answers:
              make: { outputs: { store: { $file: a.p12, content: key } } }
            responders: [{ at: install, by: hanako, approve: true }]
            expect:
              outcome: done
              inputs:
                install: { files: { STORE: { $file: a.p12, content: key, secret: true } } }
        """;

    assertPasses(Files.writeString(folder.resolve("renew-keystore.test.yaml"), test));
  }

  @Test
  void aTestGivesAndExpectsFiles(@TempDir Path folder) throws Exception {
    saveFilesOf("write/files.md", folder);
    Path cases = folder.resolve("import-orders.test.yaml");
    assertPasses(cases);

    Files.writeString(folder.resolve("today.csv"), "1,a\n2,b\n");
    String beside = Files.readString(cases).replaceFirst("today.csv, content: \".*\"", "today.csv");
    assertPasses(Files.writeString(cases, beside));

    Files.writeString(folder.resolve("today.csv"), "other");
    RunbookTestFile other = RunbookTestSuite.read(List.of(cases), List.of()).getFirst();
    assertThat(
            RunbookTestRunner.play(other.runbook().orElseThrow(), other.cases(List.of()).getFirst())
                .findings())
        .hasSize(1);
  }

  @Test
  void theRunbooksWithScriptsRunAsThePageSays(@TempDir Path folder) throws Exception {
    saveFilesOf("write/scripts.md", folder);
    assertPasses(folder.resolve("free-disk.test.yaml"));
    assertPasses(
        Files.writeString(
            folder.resolve("rotate-token.test.yaml"),
            """
            test: rotate-token
            given:
              answers:
                fleet: { hosts: [a, b] }
                make: { outputs: { serial: 7 } }
                healthy: [{ exitCode: 3 }, { exitCode: 0 }]
              responders: [{ at: rotate, by: hanako, approve: true }]
            cases:
              - name: one approval covers all waves, also if the worker dies
                answers: { install: { crash: after } }
                expect:
                  outcome: done
                  ran: [make, hosts.0/install, hosts.1/install]
                  inputs:
                    hosts.1/install: { host: b, secrets: { TOKEN: "secret:run/token" } }
              - name: a failed check stops the waves, and the host is reverted
                answers: { healthy: { exitCode: 3 } }
                more-responders: [{ at: hosts.0/healthy, by: hanako, choose: abort, reason: it is down }]
                expect:
                  ran: [make, hosts.0/install]
                  undone: [hosts.0/install]
              - name: a failed script is retried
                answers: { make: [{ exitCode: 1 }, { outputs: { serial: 8 } }] }
                more-responders: [{ at: make, by: taro, choose: retry }]
                expect: { outcome: done }
              - name: a dry run runs no script
                mode: dry-run
                responders: []
                expect: { ran: [], reads: [fleet] }
            """));
  }

  @Test
  void theTenExamplesPassTheirTests() {
    Path folder = DOCS.resolve("examples/scripts");
    var settings = ConfigurationReader.read(folder.resolve("tasuki.yml"), new TreeMap<>());
    assertThat(
            RunbookTestSuite.read(
                List.of(folder),
                List.of(),
                Library.catalogueOf(settings.configuration()),
                settings.configuration()))
        .hasSize(10)
        .allSatisfy(DocumentedRunbookTestsTest::assertCasesPass);
  }

  private static void saveFilesOf(String page, Path folder) throws Exception {
    Matcher block =
        Pattern.compile("(?s)```yaml\n((runbook|test): (\\S+).*?)```")
            .matcher(Files.readString(DOCS.resolve(page)));
    while (block.find()) {
      Files.writeString(
          folder.resolve(block.group(3) + (block.group(2).equals("test") ? ".test.yaml" : ".yaml")),
          block.group(1));
    }
  }

  private static void assertPasses(Path example) throws Exception {
    assertCasesPass(RunbookTestSuite.read(List.of(example), List.of()).getFirst());
  }

  private static void assertCasesPass(RunbookTestFile file) {
    assertThat(file.problems()).isEmpty();
    RunbookTestText text = new RunbookTestText(Locale.ENGLISH, false);
    assertThat(file.cases(List.of()))
        .isNotEmpty()
        .allSatisfy(one -> {
          CaseResult result = RunbookTestRunner.play(file.runbook().orElseThrow(), one);
          assertThat(result.passed()).as(text.result(result)).isTrue();
        });
  }
}
