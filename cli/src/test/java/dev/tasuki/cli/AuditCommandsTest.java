package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.configuration.ConfigurationReader;
import dev.tasuki.configuration.TasukiConfiguration;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.journal.store.Journals;
import dev.tasuki.protocol.journal.IncidentEntries;
import dev.tasuki.protocol.journal.Journal;
import dev.tasuki.protocol.journal.JournalEntry;
import dev.tasuki.runs.signature.SigningKeys;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AuditCommandsTest {
  private final Path folder;
  private final Path file;

  AuditCommandsTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
    this.file = folder.resolve("tasuki.yml");
    String said = run("keys", "new", "--journal", "--file", folder.resolve("key").toString()).out;
    Files.writeString(file, said.substring(said.indexOf("\njournal:")) + "  folder: .\n");
    try (Journal journal = open()) {
      for (String at :
          List.of("2026-09-30T23:59:59Z", "2026-10-01T00:00:00Z", "2026-11-01T00:00:00Z")) {
        journal
            .report(
                JournalEntry.of(
                        "decision", Instant.parse(at), "hanako", "approve\u001b[2J", Map.of())
                    .about("drain:prod-a:a", "gate"))
            .join();
      }
    }
  }

  private Journal open() {
    TasukiConfiguration configuration =
        ConfigurationReader.read(file, new TreeMap<>()).configuration().orElseThrow();
    return Journals.open(
        "worker", configuration, Secrets.of(Map.of()), InstantSource.fixed(CommandRun.NOW));
  }

  private CommandRun run(String... arguments) {
    return CommandRun.of(Map.of("TASUKI_CONFIG", file.toString()), arguments);
  }

  @Test
  void aMonthReachesFromItsFirstMomentToBeforeTheNextMonth() {
    assertThat(
            run("audit", "--since", "2026-10-01", "--until", "2026-11-01", "--person", "Hanako")
                .out
                .lines()
                .skip(1))
        .containsExactly(
            "2026-10-01T00:00:00Z  decision  hanako  drain:prod-a:a  gate  approve [2J");
    assertThat(run("audit", "--since", "30d", "--kind", "all", "--output", "json").out)
        .hasLineCount(2)
        .contains(Json.write("configuration"));
  }

  @Test
  void anIncidentIsListedAndExportedWithItsRuns() {
    IncidentEntry joined =
        new IncidentEntry(
            1,
            CommandRun.NOW,
            IncidentEntry.Kind.RUN_JOINED,
            "taro",
            "drain:prod-a:a",
            Text.unkeyed("Drain"));
    try (Journal journal = open()) {
      journal.append(
          List.of(
              IncidentEntries.of("INC-2026-0007", false, joined), ofRun("start", "other", "01")));
    }

    assertThat(run("audit", "--incident", "inc-2026-0007").out)
        .hasLineCount(5)
        .contains("taro added the run", "approve")
        .doesNotContain("drain:prod-a:b");
    assertThat(run("audit", "--incident", "7").err).contains("not the full id of an incident");
    assertThat(run("audit", "--incident", "INC-2026-0008").err).contains("has no incident");
    assertThat(
            run("evidence", "export", "INC-2026-0007", "--out", folder.resolve("7.zip").toString())
                .out)
        .contains("Intact", "INCOMPLETE: INC-2026-0007 is not closed");
  }

  @Test
  void aSearchThatCanFindNothingIsRefused() {
    assertThat(run("audit", "--kind", "start,decisions").err)
        .contains("\"decisions\" is not a kind");
    assertThat(run("audit", "--since", "2026-10-01", "--until", "2026-10-01").err)
        .contains("write the next day");
    assertThat(run("audit", "--run", "7f3ak29q5d").code).isEqualTo(2);
  }

  @Test
  void approvalRequestsAreFoundByTheirNameAndByTheStoredOne() {
    try (Journal journal = open()) {
      journal.report(JournalEntry.of("question", CommandRun.NOW, "", "Drain?", Map.of())).join();
    }
    assertThat(run("audit", "--kind", "approval-request").out)
        .contains("approval-request", "Drain?")
        .isEqualTo(run("audit", "--kind", "question").out);
    assertThat(run("audit", "--kind", "none").err)
        .contains("approval-request")
        .doesNotContain("question");
  }

  @Test
  void everyKindOfTheManualCanBeAskedFor() throws IOException {
    List<String> kinds =
        Files.readString(Path.of("../docs/operate/journal.md"))
            .split("\\| kind \\|", -1)[1]
            .split("\n\n", -1)[0]
            .lines()
            .filter(row -> row.startsWith("| `"))
            .map(row -> row.split("\\|", -1)[1].replaceAll("[` ]", ""))
            .toList();
    assertThat(kinds).contains("intent");
    assertThat(run("audit", "--kind", String.join(",", kinds)).err).contains("Entries: 4");
  }

  @Test
  void whatIsNoJournalOrBundleIsNeverIntact(@TempDir Path empty) {
    assertThat(run("audit", "verify").code).isZero();
    assertThat(run("audit", "--journal", empty.toString(), "verify").code).isEqualTo(1);
    assertThat(run("audit", "--journal", empty.resolve("none").toString()).code).isEqualTo(3);
    assertThat(run("audit", "--since", "lately").code).isEqualTo(2);
    assertThat(run("evidence", "verify", file.toString()).err).contains("no evidence bundle");
    assertThat(run("evidence", "export", "drain").err).contains("has no run");
  }

  @Test
  void aBundleWithoutStartAndEndSaysSoAndIsNotOverwritten() {
    String zip = folder.resolve("run.zip").toString();
    assertThat(run("evidence", "export", "drain:prod-a:a", "--out", zip).out)
        .contains("INCOMPLETE");
    assertThat(run("evidence", "export", "drain:prod-a:a", "--out", zip).code).isEqualTo(1);
  }

  @Test
  void onlyACompleteBundleOfAKnownSignerIsVerified() {
    String open = folder.resolve("open.zip").toString();
    String whole = folder.resolve("whole.zip").toString();
    try (Journal journal = open()) {
      journal.append(List.of(ofRun("start", "one", "01"), ofRun("end", "one", "02")));
    }
    assertThat(run("evidence", "export", "drain:prod-a:a", "--out", open).code).isZero();
    assertThat(run("evidence", "export", "drain:prod-a:b", "--out", whole).code).isZero();
    String key = run("audit", "verify").out.replaceFirst("(?s).*signed by (\\S+).*", "$1");
    String other = SigningKeys.make("other").publicText();

    assertThat(run("evidence", "verify", whole).code).isZero();
    assertThat(CommandRun.of(Map.of(), "evidence", "verify", whole, "--key", key).code).isZero();
    assertThat(run("evidence", "verify", whole, "--key", other).code).isOne();
    CommandRun incomplete = run("evidence", "verify", open, "-o", "json");
    assertThat(incomplete.code).isOne();
    assertThat(incomplete.err).contains("incomplete");
    for (CommandRun unchecked :
        List.of(
            CommandRun.of(Map.of(), "evidence", "verify", whole),
            CommandRun.of(Map.of(), "audit", "verify", "--journal", folder.toString()))) {
      assertThat(unchecked.code).isOne();
      assertThat(unchecked.err).contains("--key");
    }
  }

  @Test
  void aBundleOfTwoRunsWithOneIdNamesEachAndIsNotCalledWhole() {
    try (Journal journal = open()) {
      journal.append(
          List.of(
              ofRun("start", "lost", "01"),
              ofRun("end", "lost", "02"),
              ofRun("start", "open", "03")));
    }

    assertThat(
            run("evidence", "export", "drain:prod-a:b", "--out", folder.resolve("b.zip").toString())
                .out)
        .contains(
            "NOT ONE RUN: it holds 2 different runs",
            "lost: start 2026-11-01T00:00:00Z, end 2026-11-02T00:00:00Z",
            "open: start 2026-11-03T00:00:00Z, end not in the bundle")
        .doesNotContain("from its start to its end");
  }

  private static JournalEntry ofRun(String kind, String firstRunId, String day) {
    Instant at = Instant.parse("2026-11-" + day + "T00:00:00Z");
    return JournalEntry.of(kind, at, "", "", Map.of("firstRunId", firstRunId))
        .about("drain:prod-a:b", "");
  }
}
