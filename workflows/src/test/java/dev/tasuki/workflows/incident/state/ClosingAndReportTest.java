package dev.tasuki.workflows.incident.state;

import static dev.tasuki.workflows.incident.state.SimulatedIncident.HANAKO;
import static dev.tasuki.workflows.incident.state.SimulatedIncident.RUN;
import static dev.tasuki.workflows.incident.state.SimulatedIncident.START;
import static dev.tasuki.workflows.incident.state.SimulatedIncident.TARO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentCommand.ActionItem;
import dev.tasuki.incidents.model.IncidentCommand.ActionItemDone;
import dev.tasuki.incidents.model.IncidentCommand.ActionItemTicket;
import dev.tasuki.incidents.model.IncidentCommand.Aware;
import dev.tasuki.incidents.model.IncidentCommand.Close;
import dev.tasuki.incidents.model.IncidentCommand.Fact;
import dev.tasuki.incidents.model.IncidentCommand.Field;
import dev.tasuki.incidents.model.IncidentCommand.Found;
import dev.tasuki.incidents.model.IncidentCommand.Join;
import dev.tasuki.incidents.model.IncidentCommand.Link;
import dev.tasuki.incidents.model.IncidentCommand.Reported;
import dev.tasuki.incidents.model.IncidentCommand.SetPhase;
import dev.tasuki.incidents.model.IncidentCommand.Settle;
import dev.tasuki.incidents.model.IncidentCommand.Sign;
import dev.tasuki.incidents.model.IncidentCommand.Waive;
import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.incidents.model.IncidentWords;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.UndoState;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ClosingAndReportTest {
  private static final String DRAIN = "node-replace:prod-a:7f3ak29q5d";

  private final SimulatedIncident night = SimulatedIncident.openedBy(HANAKO, IncidentSeverity.SEV3);

  private static IncidentRun run(
      RunState state,
      List<IncidentRun.Asked> waits,
      List<GivenAnswer> answers,
      RunChange... changes) {
    return new IncidentRun(
        DRAIN,
        "node-replace",
        "Replace a node",
        "prod-a",
        "execute",
        "taro",
        START,
        Optional.of(START).filter(_ -> state.ended()),
        state.word(),
        Text.unkeyed(state.word() + ": all is said"),
        waits,
        List.of(changes),
        answers,
        List.of(),
        Optional.empty());
  }

  private static IncidentRun ended(RunChange... changes) {
    return run(RunState.DONE, List.of(), List.of(), changes);
  }

  private static RunChange change(String action, UndoState undo) {
    return new RunChange(
        action,
        action,
        "did " + action,
        true,
        undo,
        List.of(),
        START.plusSeconds(2),
        Optional.empty());
  }

  private void resolve() {
    night.say(HANAKO, new SetPhase(IncidentPhase.RESOLVED, ""));
  }

  @Test
  void whatARunSaysStandsInTheLogOnceAndInOrder() {
    IncidentRun.Asked gate =
        new IncidentRun.Asked(
            "gate", "drain", 1, "sha256:1", Text.unkeyed("Drain n1?"), List.of("@sre"), START);
    GivenAnswer yes =
        new GivenAnswer(
            "drain", 1, "approve", "hanako", START.plusSeconds(1), "go", new TreeMap<>(), true);
    IncidentRun asks = run(RunState.WAITING, List.of(gate), List.of());
    IncidentRun done =
        run(
            RunState.DONE,
            List.of(),
            List.of(yes),
            change("kubernetes.drain-node", UndoState.NONE));
    Stream.of(asks, asks, done, done).forEach(night::hear);
    assertThat(night.log())
        .filteredOn(line -> line.contains(DRAIN))
        .containsExactly(
            "taro added the run " + DRAIN + ": Replace a node",
            DRAIN + " is waiting for a response: Drain n1?",
            "hanako approved a request of " + DRAIN + ": Drain n1? · go",
            DRAIN + " made a change: did kubernetes.drain-node",
            DRAIN + " ended: done: all is said");
  }

  @Test
  void closingIsRefusedWhileARunIsOpenAndThenWhileItsFailedRollbackIs() {
    resolve();
    night.hear(run(RunState.HELD, List.of(), List.of()));
    assertThatThrownBy(() -> night.say(TARO, new Close("")))
        .hasMessageContaining("\"Replace a node\" on prod-a has not ended [" + DRAIN + "]");
    night.hear(ended(change("kubernetes.cordon", UndoState.DEBT)));
    assertThatThrownBy(() -> night.say(TARO, new Close("")))
        .hasMessageContaining("Failed rollback D1 of \"Replace a node\" on prod-a")
        .hasMessageNotContaining("has not ended");
    assertThatThrownBy(() -> night.say(TARO, new Settle("D1", "")))
        .hasMessageContaining("evidence is required");
    night.say(TARO, new Settle("d1", "uncordoned by hand, OPS-7"));
    assertThat(night.say(TARO, new Close("")).messageText().in(Locale.JAPANESE))
        .isEqualTo("インシデントをクローズしました。");
    assertThat(night.view().phase()).isEqualTo(IncidentPhase.CLOSED);
  }

  @Test
  void anAutomaticDiagnosisThatStillReadsDoesNotBlockClosing() {
    resolve();
    IncidentRun reading = run(RunState.RUNNING, List.of(), List.of());
    night.hear(reading);
    assertThat(night.view().obstacles()).hasSize(1);
    ObjectNode automatic = Json.mapper().valueToTree(reading);
    night.hear(Json.read(automatic.put("unattended", true).toString(), IncidentRun.class));
    night.say(TARO, new Close(""));
    assertThat(night.view().phase()).isEqualTo(IncidentPhase.CLOSED);
  }

  @Test
  void aFailedRollbackThatTheRunPaysAndASilenceThatItLiftsAreNoObstacles() {
    RunChange silence = change("alertmanager.silence", UndoState.REGISTERED);
    night.hear(
        run(
            RunState.HELD,
            List.of(),
            List.of(),
            silence,
            change("kubernetes.cordon", UndoState.DEBT)));
    assertThat(night.view().obstacles()).hasSize(3);
    night.hear(
        ended(
            silence,
            change("kubernetes.cordon", UndoState.UNDONE),
            change("alertmanager.unsilence", UndoState.NONE)));
    assertThat(night.view().obstacles()).isEmpty();
  }

  @Test
  void aChangeOfUnknownOutcomeInARunThatIsOverIsAFailedRollback() {
    night.hear(
        ended(
            new RunChange(
                "stop",
                "aws.call",
                "stops i-1",
                false,
                UndoState.NONE,
                List.of(),
                START,
                Optional.empty())));
    assertThat(night.view().obstacles())
        .extracting(IncidentView.Obstacle::cause)
        .containsExactly(IncidentView.Cause.DEBT);
  }

  @Test
  void aLookReplacesOnlyTheCleanupItemsThatItLookedFor() {
    night.hear(
        ended(
            change("alertmanager.silence", UndoState.REGISTERED),
            change("kubernetes.quarantine", UndoState.REGISTERED)));
    Found found = new Found(List.of("alertmanager.silence"), List.of("node n1 is cordoned"));
    night.say(RUN, found);
    assertThat(night.view().obstacles())
        .extracting(IncidentView.Obstacle::text)
        .containsExactly("did kubernetes.quarantine", "node n1 is cordoned");
    night.say(TARO, new Settle("L3", "it stays so for the forensics"));
    night.say(RUN, found);
    assertThat(night.view().obstacles()).hasSize(1);
    assertThatThrownBy(() -> night.say(TARO, found)).hasMessageContaining("only a run");
  }

  @Test
  void aRunClosesOnlyWhatIsResolvedAndDoesNotWaitForItself() {
    night.say(RUN, new Join("triage:prod-a:abc"));
    assertThatThrownBy(() -> night.say(RUN, new Close("calm")))
        .hasMessageContaining("only the commander");
    resolve();
    assertThat(night.say(RUN, new Close("")).counted()).isTrue();
  }

  @Test
  void anOutsideClockStartsWhenPeopleKnewAndRunsUntilItIsAnswered() {
    night.passMinutes(60);
    night.say(TARO, new Aware("eu-personal-data", Optional.of(START), "addresses were readable"));
    assertThat(night.view().severity()).isEqualTo(IncidentSeverity.SEV1);
    assertThat(night.view().duties().getFirst().deadline())
        .isEqualTo(START.plus(Duration.ofDays(3)));
    assertThatThrownBy(() -> night.say(TARO, new Aware("eu-personal-data", Optional.empty(), "")))
        .hasMessageContaining("have already started");
    resolve();
    night.passDays(4);
    assertThat(night.sent("mail duty-due"))
        .containsExactly(
            "60 mail duty-due hanako",
            "2160 mail duty-due hanako",
            "3456 mail duty-due hanako",
            "4320 mail duty-due hanako",
            "5760 mail duty-due hanako");
    assertThat(night.log()).containsOnlyOnce("The regulatory notification gdpr is overdue");
    assertThatThrownBy(() -> night.say(HANAKO, new Close(""))).hasMessageContaining("gdpr");
    assertThatThrownBy(() -> night.say(TARO, new Waive("gdpr", "no")))
        .hasMessageContaining("only the commander");
    assertThatThrownBy(() -> night.say(HANAKO, new Waive("gdpr", "")))
        .hasMessageContaining("needs a reason");
    night.say(HANAKO, new Waive("gdpr", "the data was encrypted"));
    assertThatThrownBy(() -> night.say(TARO, new Reported("gdpr", "receipt 7")))
        .hasMessageContaining("no regulatory notification");
    assertThat(night.machine().nextDeadline()).isEmpty();
  }

  @Test
  void aSignedReportIsWhatWasReadAndStaysSoWhilePreventionGoesOn() {
    night.say(
        TARO, new ActionItem("Alert on the pool", "@sre", START.plus(Duration.ofDays(20)), ""));
    night.say(
        TARO, new ActionItem("Write a runbook", "taro", START.plus(Duration.ofDays(20)), "OPS-8"));
    assertThatThrownBy(() -> night.say(HANAKO, new Close(""))).hasMessageContaining("not resolved");
    night.say(HANAKO, new Close("false alarm"));
    night.say(TARO, new Field("occurred", "2026-11-23T02:50+09:00"));
    assertThatThrownBy(() -> night.say(HANAKO, new Sign(night.view().revision())))
        .hasMessageEndingWith("cause, scope");
    night.say(TARO, new Field("cause", "The pool was full"));
    int read = night.view().revision();
    night.say(TARO, new Field("scope", "Nobody"));
    assertThatThrownBy(() -> night.say(HANAKO, new Sign(read)))
        .hasMessageContaining("read it again");
    night.say(HANAKO, new Sign(read + 1));
    IncidentView signed = night.view().asSigned();
    assertThat(signed.fields()).containsEntry("occurred", "2026-11-22T17:50:00Z");
    assertThatThrownBy(() -> night.say(HANAKO, new Field("cause", "Nothing")))
        .hasMessageContaining("is signed");
    night.hear(ended());
    night.passDays(8);
    night.say(TARO, new ActionItemTicket(1, "OPS-9"));
    night.say(TARO, new ActionItemDone(2, ""));
    night.passDays(100);
    assertThat(night.sent("mail todo-due"))
        .containsExactly(
            "10080 mail todo-due @sre",
            "10080 mail todo-due taro",
            "43200 mail todo-due @sre",
            "129600 mail todo-due @sre");
    assertThat(night.view().asSigned()).isEqualTo(signed);
    assertThat(night.machine().end()).contains(START.plus(IncidentMachine.KEPT));
  }

  @Test
  void rubbishIsRefusedWithItsNameAndChangesNothing() {
    int before = night.view().revision();
    Map<IncidentCommand, String> rubbish = new LinkedHashMap<>();
    rubbish.put(new Fact(" ", Optional.empty()), "\"text\" is empty");
    rubbish.put(new Fact("x".repeat(2_001), Optional.empty()), "2001 characters");
    rubbish.put(new Fact("\u001b[2J", Optional.empty()), "control character");
    rubbish.put(new Fact("soon", Optional.of(START.plus(Duration.ofHours(9)))), "in the future");
    rubbish.put(new Field("occurred", "at three"), "not a time with a zone");
    rubbish.put(new Field("blame", "taro"), "no field \"blame\"");
    rubbish.put(new Link("War Room", "https://example.com"), "not a valid link name");
    rubbish.put(new ActionItem("a\nb", "taro", START, ""), "several lines");
    rubbish.put(new ActionItem("a", "taro", Instant.MAX, ""), "check its year");
    rubbish.put(new ActionItemDone(-1, ""), "no action item -1");
    rubbish.put(new Aware("rain", Optional.empty(), ""), "personal-data");
    rubbish.put(new SetPhase(IncidentPhase.CLOSED, ""), "to close an incident");
    rubbish.forEach((command, why) ->
        assertThatThrownBy(() -> night.say(HANAKO, command)).hasMessageContaining(why));
    assertThat(night.view().revision()).isEqualTo(before);
  }

  @Test
  void aFloodOfWordsLeavesAMemoryThatTemporalTakesWithItsBeginningAndEnd() {
    IncidentMachine machine = night.machine();
    for (int i = 0; i < 300; i++) {
      var _ =
          machine.order(
              new IncidentRecord(
                  SimulatedIncident.ID,
                  new IncidentCommand.StatusUpdate("障".repeat(1_990) + i, false),
                  TARO,
                  "c" + i,
                  START),
              START);
    }
    assertThat(IncidentContext.jsonBytes(machine.memory())).isLessThan(1024 * 1024);
    assertThat(machine.view().log().getFirst().kind()).isEqualTo(IncidentEntry.Kind.OPENED);
    assertThat(machine.view().log().getLast().text()).endsWith("299");
  }

  @Test
  void everyKindOfEntryHasItsWordsInBothLanguages() {
    for (IncidentEntry.Kind kind : IncidentEntry.Kind.values()) {
      IncidentEntry entry = new IncidentEntry(1, START, kind, "taro", "resolved", Text.EMPTY);
      assertThat(IncidentWords.entry(entry, List.of(), Locale.JAPANESE))
          .isNotEqualTo(IncidentWords.entry(entry, List.of(), Locale.ENGLISH));
    }
  }
}
