package dev.tasuki.sandbox.slack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.processes.Await;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.runs.signed.ApprovalReference;
import dev.tasuki.slack.run.RunButtons;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who gets in, by what Slack says of them at the time of the click. */
class SlackMembersIT {
  @AutoClose private final SlackFixture fixture = new SlackFixture();
  private final Gestures alice = fixture.slack.as(SlackFixture.ALICE);
  private final Gestures bob = fixture.slack.as(SlackFixture.BOB);

  SlackMembersIT() throws IOException {
    fixture.service.view = Views.asking(Instant.now(), "Replace n1?", 1);
    fixture.announce(fixture.service.view, new TreeMap<>());
  }

  private void approve(Gestures who, String told) throws InterruptedException {
    who.click(fixture.question(), ApprovalReference.APPROVE);
    who.awaitTold(told);
  }

  @ParameterizedTest
  @CsvSource({
    "is_restricted,true,guest",
    "is_ultra_restricted,true,guest",
    "is_stranger,true,another organization",
    "deleted,true,deactivated",
    "team_id,T0OTHER,T0OTHER"
  })
  void onlyFullMembersGetIn(String field, String value, String told) throws Exception {
    fixture.slack.directory().set(SlackFixture.ALICE, field, value.equals("true") ? true : value);
    approve(alice, told);
    assertThat(fixture.service.counted).isEmpty();
    assertThat(fixture.audited).containsExactly(SlackFixture.ALICE);
  }

  @Test
  void inAGridAMemberWhoseHomeIsAnotherWorkspaceClicksAndTypes() throws Exception {
    fixture.slack.directory().joinGrid("E0ORG");
    fixture.slack.directory().inGrid(SlackFixture.ALICE, "E0ORG", "T0HOME", ours());
    alice.command("help");
    alice.awaitTold("/runbook start");
    approve(alice, "Approved");
    assertThat(fixture.service.counted).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "E0ORG,false,true",
    "E0FOREIGN,false,true",
    "E0FOREIGN,true,true",
    "E0ORG,true,false"
  })
  void inAGridOnlyThoseClickWhomSlackConfirmsAsMembersOfTheWorkspace(
      String organization, boolean member, boolean mayAsk) throws Exception {
    fixture.slack.directory().joinGrid("E0ORG");
    fixture
        .slack
        .directory()
        .inGrid(SlackFixture.ALICE, organization, "T0HOME", member ? ours() : "T0SALES");
    if (!mayAsk) {
      fixture.slack.takeScope("users:read");
    }
    approve(alice, "T0HOME");
    assertThat(fixture.service.counted).isEmpty();
  }

  private String ours() {
    return fixture.slack.options().team();
  }

  @Test
  void thePayloadOfAnotherAppIsRefused() throws Exception {
    approve(alice.byApp("A0OTHER"), "A0OTHER");
    assertThat(fixture.service.counted).isEmpty();
  }

  @Test
  void whomSlackDoesNotConfirmIsToldSoWithoutTheToken() throws Exception {
    fixture.slack.faults().revokeToken();
    approve(alice, "did not confirm who you are (token_revoked)");
    assertThat(fixture.service.counted).isEmpty();
    fixture.slack.faults().recover();
    approve(alice, "Approved");
  }

  @Test
  void anAppWithFewerScopesGoesOnByTheConfiguredIdsAlone() throws Exception {
    fixture.slack.takeScope("users:read");
    fixture.slack.takeScope("usergroups:read");
    fixture.slack.directory().group("S0ONCALL", SlackFixture.BOB);
    approve(bob, "they did not count");
    approve(alice, "Approved");
    assertThat(fixture.service.counted).hasSize(1);
  }

  @Test
  void aUserGroupCountsAsItIsAtTheClick() throws Exception {
    fixture.slack.directory().group("S0ONCALL", SlackFixture.BOB);
    approve(bob, "Approved");
    fixture.slack.directory().group("S0ONCALL");
    fixture.clock.move(Duration.ofSeconds(6));
    approve(bob, "TSK312");
  }

  @ParameterizedTest
  @CsvSource({
    "disruptive,dangerous",
    "disruptive,irreversible",
    "disruptive,unheard-of",
    "abab,cdcd"
  })
  void aUserGroupApprovesOnlyWhatIsKnownToBeMild(String text, String other) throws Exception {
    fixture.service.view = Views.replacing(fixture.service.view, text, other);
    fixture.slack.directory().group("S0ONCALL", SlackFixture.BOB);
    bob.click(fixture.question(), ApprovalReference.APPROVE);
    assertThat(fixture.told(SlackFixture.BOB, 1)).contains("has to list you");
    assertThat(fixture.service.counted).isEmpty();
    approve(alice, "Approved");
  }

  @Test
  void eachReaderSeesTheQuestionInTheirOwnLanguage() throws Exception {
    fixture.slack.directory().set(SlackFixture.ALICE, "locale", "ja-JP");
    alice.click(fixture.question(), RunButtons.DETAILS);
    bob.click(fixture.question(), RunButtons.DETAILS);
    alice.awaitWindow("承認が必要です");
    bob.awaitWindow("Approval needed");
    alice.clickInWindow(ApprovalReference.APPROVE, "");
    alice.awaitTold("受け付けました");
  }

  @Test
  void theButtonsOfTheFirstReleaseStillWork() throws Exception {
    for (String action : List.of("tasuki.approve", "tasuki.approve-typed", "tasuki.deny")) {
      int before = fixture.service.counted.size();
      Map<String, Object> button =
          Map.of(
              "type",
              "button",
              "action_id",
              action,
              "value",
              Views.RUN + "|replace|1|" + Views.DIGEST);
      alice.click(
          new EphemeralMessage("1.1", "", "", List.of(Map.of("elements", List.of(button))))
              .asMessage(),
          action);
      if (before > 0) {
        fixture.slack.submit(SlackFixture.ALICE, "prod-a");
      }
      fixture.told(SlackFixture.ALICE, before + 1);
    }
    assertThat(fixture.service.counted)
        .map(one -> one.verdict() + " " + one.confirmation().orElse("-") + " " + one.reason())
        .containsExactly("APPROVE - ", "APPROVE prod-a ", "DENY - prod-a");
  }

  @Test
  void socketModeCarriesEverythingAlsoAfterARefreshAndLeavesHttpClosed() throws Exception {
    try (SlackFixture other = new SlackFixture(Duration.ofSeconds(5), "app-token: env:APP")) {
      Gestures person = other.slack.as(SlackFixture.ALICE);
      other.announce(fixture.service.view, new TreeMap<>());
      assertThat(Await.until(Duration.ofMinutes(1), other.slack.socket()::connected)).isTrue();
      assertThat(person.signing(Signing.NONE).command("help").status()).isEqualTo(401);
      person.command("help");
      person.awaitTold("/runbook start");
      other.slack.socket().refresh();
      assertThat(Await.until(Duration.ofMinutes(1), other.slack.socket()::connected)).isTrue();
      other.slack.submitDeny(
          SlackFixture.ALICE, other.question().ts(), ApprovalReference.DENY, " ");
      person.awaitWindow("a denial needs a reason");
      person.fill("text", "not now").submit();
      other.told(SlackFixture.ALICE, 3);
      assertThat(other.service.counted).map(DecisionRequest::reason).containsExactly("not now");
    }
  }
}
