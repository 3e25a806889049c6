package dev.tasuki.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.incidents.model.IncidentCommandNames;
import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.rule.IncidentRules;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.protocol.api.IncidentRequest;
import dev.tasuki.protocol.api.OpenIncidentRequest;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncidentCommandsTest {
  private static final String ONE = "/api/v1/incidents/142";

  private final RecordingStarter starter = new RecordingStarter();

  @AfterEach
  void stop() {
    starter.close();
  }

  private static IncidentView view() {
    Instant at = CommandRun.NOW;
    return new IncidentView(
        "INC-2026-0142",
        new IncidentOpening(
            "Shop\u001b[2J is down",
            "",
            List.of(),
            IncidentSeverity.SEV2,
            "",
            false,
            "",
            false,
            Optional.empty()),
        "ben",
        at,
        IncidentSeverity.SEV2,
        at,
        IncidentRules.DEFAULT.of(IncidentSeverity.SEV2),
        IncidentPhase.INVESTIGATING,
        at,
        Optional.empty(),
        "",
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        "",
        new TreeMap<>(),
        List.of(),
        new TreeMap<>(),
        List.of(),
        List.of(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        1,
        List.of(new IncidentEntry(1, at, IncidentEntry.Kind.OPENED, "ben", "SEV2", Text.EMPTY)),
        false);
  }

  private CommandRun run(String line) {
    return starter.run(("incident " + line).split(" ", -1));
  }

  /** It is 03:02 on 22 November. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          acknowledge 142 | Acknowledge[]
          status-update 142 it is back | StatusUpdate[text=it is back, outside=false]
          status-update 142 it is back --customer | StatusUpdate[text=it is back, outside=true]
          status-update 142 news | StatusUpdate[text=news, outside=false]
          page 142 @dba slow | Call[who=@dba, text=slow]
          action-item 142 test it --owner ben --due 2026-12-01 | ActionItem[what=test it, owner=ben, due=2026-12-01T23:59:59Z, ticket=]
          action-item-ticket 142 1 OPS-7 | ActionItemTicket[number=1, ticket=OPS-7]
          action-item-done 142 1 | ActionItemDone[number=1, text=]
          severity 142 1 all fail | SetSeverity[severity=SEV1, reason=all fail]
          phase 142 monitoring | SetPhase[phase=MONITORING, text=]
          hand-over 142 aiko calm --next stop --next-at 1:00 | HandOver[to=aiko, situation=calm, hypothesis=, next=stop, nextAt=Optional[2026-11-23T01:00:00Z]]
          take 142 | Take[text=]
          deputy 142 ben | Deputy[person=ben]
          fact 142 seen --at 23:50 | Fact[text=seen, at=Optional[2026-11-21T23:50:00Z]]
          attach 142 sha256:ab heap dump | Attach[title=heap dump, reference=sha256:ab]
          link 142 war-room https://a.example | Link[name=war-room, address=https://a.example]
          join 142 a:b:c | Join[run=a:b:c]
          aware 142 card-data --since 2026-11-20T09:00+09:00 | Aware[trigger=card-data, since=Optional[2026-11-20T00:00:00Z], text=]
          reported 142 gdpr no. 7 | Reported[duty=gdpr, proof=no. 7]
          waive 142 gdpr none hit | Waive[duty=gdpr, reason=none hit]
          settle 142 d1 by hand | Settle[obstacle=d1, proof=by hand]
          field 142 occurred 2026-11-22 02:40 | Field[name=occurred, text=2026-11-22T02:40:00Z]
          close 142 false alarm | Close[reason=false alarm]
          sign 142 31 | Sign[revision=31]
          """)
  void eachWordSendsItsCommand(String line, String command) {
    starter.answer("POST " + ONE + "/commands", 200, new Answer(true, Text.literal("noted")));
    assertThat(run(line).out).isEqualTo("noted\n");
    assertThat(starter.sent(IncidentRequest.class).command()).hasToString(command);
  }

  @Test
  void everyCommandThatPeopleMayGiveHasAWord() {
    List<String> words =
        run("--help").out.lines().map(line -> line.strip().split(" ", -1)[0]).toList();
    assertThat(words)
        .containsAll(
            IncidentCommandNames.ofUsers().stream().map(IncidentCommandNames::typed).toList());
  }

  @Test
  void checkWarnsOfAScheduleThatRunsOut(@TempDir Path folder) throws IOException {
    String rota =
        """
        people:
          members: { aiko: , ben: }
          on-call: { incident: { leader: aiko, days: [mon], terms: [{ who: ben, days: [mon], from: %s }] } }
        """;
    Path file = Files.writeString(folder.resolve("tasuki.yml"), rota.formatted("2026-06-01"));
    assertThat(starter.run("check", "--config", file.toString()).out)
        .contains("nobody is primary on call for @duty:incident on 2026-12-07");
    Files.writeString(file, rota.formatted("2026-07-01"));
    assertThat(starter.run("check", "--config", file.toString()).out).doesNotContain("nobody");
  }

  @Test
  void aScenarioWithMistakesIsShownAndNotSent(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("s.yaml"), "drill: a\ntraget: t\n");
    assertThat(starter.run("drill", "start", file.toString()).err)
        .contains("s.yaml:2:1", "did you mean \"target\"?");
    assertThat(starter.run("drill", "check", folder.resolve("none.yaml").toString()).code)
        .isEqualTo(1);
    assertThat(starter.requests).isEmpty();
  }

  @Test
  void whatCannotBeMeantIsNotSent() {
    for (String line :
        List.of(
            "severity 142 sev9",
            "phase 142 done",
            "fact 142 x --at 24:61",
            "field 142 occurred yesterday",
            "action-item 142 x --owner a --due 2026-02-30",
            "status-update 142",
            "open down")) {
      assertThat(run(line).code).as(line).isEqualTo(2);
    }
    assertThat(starter.requests).isEmpty();
  }

  @Test
  void openShowListAndLogPrintTheIncident() {
    starter.answer("POST /api/v1/incidents", 200, view());
    starter.answer("GET " + ONE, 200, view());
    starter.answer("GET /api/v1/incidents?all=true", 200, List.of(view()));
    CommandRun opened =
        run("open Shop is down --severity sev2 --target prod-a --restricted-to @csirt");
    assertThat(starter.sent(OpenIncidentRequest.class).opening())
        .isEqualTo(
            new IncidentOpening(
                "Shop is down",
                "",
                List.of("prod-a"),
                IncidentSeverity.SEV2,
                "",
                false,
                "@csirt",
                false,
                Optional.empty()));
    assertThat(opened.out)
        .startsWith("INC-2026-0142 · SEV2")
        .doesNotContain("\u001b")
        .isEqualTo(run("show 142").out);
    assertThat(run("list --all").out)
        .contains("INC-2026-0142  SEV2      investigating  -")
        .doesNotContain("\u001b");
    assertThat(run("log 142").out)
        .isEqualTo("11-22 03:02:05 UTC ben opened the incident as SEV2 (#1)\n");
  }

  @Test
  void papersArePassedOnAsTheStarterWroteThem(@TempDir Path folder) throws IOException {
    starter.answer("GET " + ONE + "/report?format=markdown&language=ja", 200, "# 障害報告書\n");
    starter.answer("GET /api/v1/incident-figures?from=2026-10-01&format=pdf", 200, "%PDF-");
    assertThat(run("report 142 --language ja").out).isEqualTo("# 障害報告書\n");
    Path file = folder.resolve("q4.pdf");
    assertThat(run("metrics --from 2026-10-01 --pdf " + file).code).isZero();
    assertThat(Files.readString(file)).isEqualTo("%PDF-");
    assertThat(run("metrics --from 2026-10-01 --pdf " + folder.resolve("no/q4.pdf")).err)
        .contains("cannot be written");
  }
}
