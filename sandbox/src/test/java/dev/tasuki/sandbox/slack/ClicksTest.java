package dev.tasuki.sandbox.slack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.runs.signed.Verdict;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.StepState;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ClicksTest {
  @AutoClose private final SlackFixture fixture;

  ClicksTest() throws IOException {
    fixture = new SlackFixture();
  }

  @BeforeEach
  void ask() {
    fixture.announce(Views.asking(Instant.now(), "Replace n1?", 1), new TreeMap<>());
  }

  private FakeSlack.Answer approve(String user) throws InterruptedException {
    return fixture.slack.clickAs(user, fixture.question().ts(), ApprovalReference.APPROVE);
  }

  @Test
  void aDoubleClickIsOneDecisionOfWhatWasShown() throws Exception {
    assertThat(approve(SlackFixture.ALICE).status()).isEqualTo(200);
    approve(SlackFixture.ALICE);
    assertThat(fixture.told(SlackFixture.ALICE, 2))
        .contains("Approved by alice.", "already been counted");
    assertThat(fixture.service.counted)
        .singleElement()
        .satisfies(decision -> {
          assertThat(decision.gate()).isEqualTo("replace");
          assertThat(decision.revision()).isEqualTo(1);
          assertThat(decision.digest()).isEqualTo(Views.DIGEST);
          assertThat(decision.verdict()).isEqualTo(Verdict.APPROVE);
        });
  }

  @Test
  void whoIsNoApproverIsToldWhyAndChangesNothing() throws Exception {
    approve(SlackFixture.BOB);
    assertThat(fixture.told(SlackFixture.BOB, 1)).contains("Refused", "@sre-oncall", "TSK312");
    assertThat(fixture.service.counted).isEmpty();
    assertThat(fixture.slack.ephemeral(SlackFixture.ALICE)).isEmpty();
  }

  @Test
  void whoIsUnknownIsToldHowToBecomeKnown() throws Exception {
    approve(SlackFixture.STRANGER);
    assertThat(fixture.told(SlackFixture.STRANGER, 1)).contains("tasuki.yml", "TSK310");
    assertThat(fixture.service.counted).isEmpty();
  }

  @Test
  void aliceOfAnotherWorkspaceIsNotAlice() throws Exception {
    fixture.slack.clickFrom(
        "T0OTHER", SlackFixture.ALICE, fixture.question().ts(), ApprovalReference.APPROVE);
    assertThat(fixture.told(SlackFixture.ALICE, 1)).contains("T0OTHER");
    assertThat(fixture.service.counted).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(value = Signing.class, mode = EnumSource.Mode.EXCLUDE, names = "GENUINE")
  void aBadOrOldSignatureChangesNothingAndThePersonSeesWhy(Signing signing) throws Exception {
    var answer =
        fixture.slack.clickAs(
            SlackFixture.ALICE, fixture.question().ts(), ApprovalReference.APPROVE, signing);
    assertThat(answer.status()).isEqualTo(401);
    assertThat(fixture.told(SlackFixture.ALICE, 1)).contains("nothing was changed");
    assertThat(fixture.service.counted).isEmpty();
  }

  @Test
  void aDenialAsksForItsReasonAndCarriesIt() throws Exception {
    var ts = fixture.question().ts();
    var answer =
        fixture.slack.submitDeny(SlackFixture.ALICE, ts, ApprovalReference.DENY, "not tonight");
    assertThat(answer.status()).isEqualTo(200);
    fixture.told(SlackFixture.ALICE, 1);
    assertThat(fixture.service.counted)
        .singleElement()
        .satisfies(decision -> {
          assertThat(decision.verdict()).isEqualTo(Verdict.DENY);
          assertThat(decision.reason()).isEqualTo("not tonight");
        });
    assertThat(fixture.slack.modal(SlackFixture.ALICE)).isEmpty();
  }

  @Test
  void aDenialRepeatsWhatIsAskedAndWhetherItIsADrill() throws Exception {
    Gestures alice = fixture.slack.as(SlackFixture.ALICE);
    alice.click(fixture.question(), ApprovalReference.DENY);
    assertThat(alice.awaitWindow("about to deny").json().toString())
        .contains("Replace n1?")
        .doesNotContain("This is a drill");
    fixture.slack.cancel(SlackFixture.ALICE);

    fixture.service.view = ofDrill(Views.asking(Instant.now(), "Replace n2?", 1));
    alice.command("show 7f3ak29q5d");
    alice.awaitWindow("Replace n2?");
    alice.clickInWindow(ApprovalReference.DENY, "");
    assertThat(alice.awaitWindow("about to deny").json().toString())
        .contains("Replace n2?", "This is a drill");
  }

  private static RunView ofDrill(RunView view) {
    ObjectNode json = Json.mapper().valueToTree(view);
    return Json.read(json.put("drill", true).toString(), RunView.class);
  }

  @Test
  void aDenialWithoutReasonStaysOpen() throws Exception {
    var ts = fixture.question().ts();
    fixture.slack.submitDeny(SlackFixture.ALICE, ts, ApprovalReference.DENY, "  ");
    fixture.slack.as(SlackFixture.ALICE).awaitWindow("a denial needs a reason");
    assertThat(fixture.slack.modal(SlackFixture.ALICE)).isPresent();
    assertThat(fixture.service.counted).isEmpty();
  }

  @Test
  void statusBeginsWithWhatIsWrong() throws Exception {
    fixture.slack.command(SlackFixture.ALICE, "status 7f3ak29q5d");
    assertThat(fixture.told(SlackFixture.ALICE, 1)).contains("What is wrong:* node n1 is ill");
  }

  @Test
  void aRunThatEndedWithWhatIsWrongSaysItOnce() throws Exception {
    fixture.service.view =
        Views.replacing(
            Views.view(Instant.now(), "n1 is full.", RunState.FAILED, StepState.FAILED, List.of()),
            "asks for approval",
            "n1 is full. Nothing was changed.");
    Gestures alice = fixture.slack.as(SlackFixture.ALICE);
    alice.command("status 7f3ak29q5d");
    assertThat(alice.awaitTold("Replace a node").blocks().toString())
        .containsOnlyOnce("n1 is full.");
  }

  @Test
  void theWindowsAndRepliesAboutARunOfADrillAreMarked() throws Exception {
    Gestures alice = fixture.slack.as(SlackFixture.ALICE);
    RunView real = Views.asking(Instant.now(), "Replace n1?", 1);
    for (RunView view : List.of(real, ofDrill(real))) {
      fixture.service.view = view;
      for (String word : List.of("show", "stop")) {
        alice.command(word + " 7f3ak29q5d");
        String window = alice.awaitWindow("Replace a node").json().toString();
        assertThat(window.contains("This is a drill")).as(word).isEqualTo(view.start().drill());
        fixture.slack.cancel(SlackFixture.ALICE);
      }
    }
    alice.command("status 7f3ak29q5d");
    assertThat(alice.awaitTold("Replace a node").text()).startsWith("*TRAINING*");
  }

  @Test
  void statusNamesTheLockThatARunWaitsForWhoHasItAndItsPlace() throws Exception {
    fixture.slack.command(SlackFixture.ALICE, "status " + RecordingRunService.QUEUED);
    assertThat(fixture.told(SlackFixture.ALICE, 1))
        .contains("the lock prod-a/nodes: number 2 in the queue, other-run has it");
  }
}
