package dev.tasuki.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.journal.bundle.EvidenceBundle;
import dev.tasuki.journal.chain.JournalNames;
import dev.tasuki.processes.ProgramOutput;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.sandbox.Sandbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node is replaced; an auditor reads of it with the command line and a copy of the journal. */
@WithSandbox
final class AuditIT {
  private static String tasuki(int code, Object... arguments) {
    Cli.Said said = Cli.run(Stream.of(arguments).map(Object::toString).toList());
    assertThat(said.code()).as(said.text()).isEqualTo(code);
    return said.text();
  }

  private static String verifierOfTheManual(Sandbox sandbox, Path copy) throws IOException {
    String script =
        Files.readString(TestingTasuki.home().resolve("docs/reference/journal-format.md"))
            .split("```(python)?", -1)[1];
    Path python = TestingTasuki.tools().fetch().python();
    String key =
        ConfigurationReader.read(sandbox.configuration(), new TreeMap<>())
            .configuration()
            .orElseThrow()
            .journal()
            .orElseThrow()
            .verifying()
            .firstEntry()
            .getValue();
    return ProgramOutput.of(List.of(python.toString(), "-c", script, copy.toString(), key)).text();
  }

  @Test
  void whatWasAskedDecidedAndDoneIsFoundAndProven(Sandbox sandbox, @TempDir Path desk)
      throws IOException {
    Recovery recovery = Recovery.ofSomeNode(sandbox);
    String run = recovery.alert();
    OpenApproval asked = recovery.awaitApprovalRequest(run).open().approvals().getFirst();
    recovery.approve(run);
    DecisionRequest late = DecisionRequest.on(asked, Verdict.DENY, "too late");
    assertThat(sandbox.api().decide(run, sandbox.person("taro"), late).status()).isNotEqualTo(200);
    recovery.assertReplacedOnce(recovery.awaitEnd(run));

    Path copy = desk.resolve("copy");
    String pin = tasuki(0, "audit", "head", "--config", sandbox.configuration()).strip();
    assertThat(
            tasuki(
                0,
                "audit",
                "verify",
                "--config",
                sandbox.configuration(),
                "--pin",
                pin,
                "--copy-to",
                copy))
        .contains("Intact")
        .doesNotContain("Not checked");
    assertThat(
            tasuki(
                0,
                "audit",
                "--journal",
                copy,
                "--since",
                "1d",
                "--target",
                sandbox.clusterName(),
                "--runbook",
                "node-replace"))
        .containsPattern("start +alert:main +" + run)
        .containsPattern("decision +hanako +" + run + ".*approve: " + Pattern.quote(asked.ask()))
        .containsPattern("late-click +taro +" + run)
        .doesNotContainPattern("decision +taro +" + run);

    Path file = desk.resolve("run.zip");
    tasuki(0, "evidence", "export", run, "--config", sandbox.configuration(), "--out", file);
    assertThat(tasuki(0, "evidence", "verify", file, "--config", sandbox.configuration()))
        .contains("from its start to its end", "decisions were signed");
    String entries =
        new String(
            Objects.requireNonNull(EvidenceBundle.read(file).parts().get("entries.jsonl")), UTF_8);
    assertThat(entries)
        .containsPattern("\"kind\":\"question\".*" + asked.digest())
        .containsPattern("\"kind\":\"intent\".*hanako.*" + asked.digest());
    for (String system : List.of("kubernetes", "aws")) {
      assertThat(entries).containsPattern("\"action\":\"" + system + ".*\"auditIds\":\\[\"\\w");
    }

    assertThat(verifierOfTheManual(sandbox, copy)).contains(pin).doesNotContain("Traceback");
    Files.delete(copy.resolve(JournalNames.segment(2)));
    assertThat(tasuki(1, "audit", "verify", "--journal", copy))
        .contains("TSK521: segment 2 is missing");
  }
}
