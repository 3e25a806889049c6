package dev.tasuki.sandbox.slack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.databind.JsonNode;
import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.slack.incident.IncidentButtons;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class IncidentWordsInSlackTest {
  @AutoClose private final SlackFixture fixture;
  private final RecordingIncidents incident;
  private final Gestures outside;
  private final Gestures alice;

  IncidentWordsInSlackTest() throws IOException {
    fixture = new SlackFixture();
    incident = fixture.incidents;
    incident.channel = fixture.slack.addChannel("inc-2026-0142");
    outside = fixture.slack.as(SlackFixture.ALICE);
    alice = outside.in(incident.channel);
  }

  private IncidentCommand typed(Gestures who, String line) throws InterruptedException {
    int before = incident.told.size();
    who.command(line);
    who.awaitTold("Recorded " + (before + 1) + ".");
    return incident.told.getLast();
  }

  private void refused(Gestures who, String line, String why) throws InterruptedException {
    who.command(line);
    who.awaitTold(why);
    assertThat(incident.told).isEmpty();
  }

  @Test
  void aTextIsKeptAsItWasTypedAndANumberIsAnIdOnlyOutsideTheChannel() throws Exception {
    assertThat(typed(alice, "incident status-update 5 of 9 fail: rate=5% \"<b> --all　（調査中）"))
        .isEqualTo(
            new IncidentCommand.StatusUpdate("5 of 9 fail: rate=5% \"<b> --all　（調査中）", false));
    assertThat(typed(alice, "Ｉｎｃｉｄｅｎｔ　severity １ wider"))
        .isEqualTo(new IncidentCommand.SetSeverity(IncidentSeverity.SEV1, "wider"));
    assertThat(typed(outside, "incident severity 142 sev3"))
        .isEqualTo(new IncidentCommand.SetSeverity(IncidentSeverity.SEV3, ""));
    assertThat(typed(outside, "incident page inc-2026-0142 @Bob"))
        .isEqualTo(new IncidentCommand.Call("bob", ""));
    assertThat(typed(alice, "incident action-item @sre-oncall 2027/01/15 Alert on the disk"))
        .isEqualTo(
            new IncidentCommand.ActionItem(
                "Alert on the disk", "@sre-oncall", Instant.parse("2027-01-15T23:59:00Z"), ""));
    assertThat(typed(alice, "incident field occurred 2026-11-22 03:05+09:00"))
        .isEqualTo(new IncidentCommand.Field("occurred", "2026-11-21T18:05:00Z"));
  }

  @Test
  void aTimeOfDayIsTheLastSuchAndForADeadlineTheNext() throws Exception {
    Instant now = fixture.clock.instant();
    IncidentCommand.Field began =
        (IncidentCommand.Field) typed(alice, "incident field occurred 8:31");
    assertThat(Instant.parse(began.text()))
        .isBetween(now.minus(Duration.ofDays(1)), now.plusSeconds(60));
    assertThat(began.text()).endsWith("T08:31:00Z");
    IncidentCommand.ActionItem actionItem =
        (IncidentCommand.ActionItem) typed(alice, "incident action-item bob 08:31 Look");
    assertThat(actionItem.due()).isBetween(now, now.plus(Duration.ofDays(1)).plusSeconds(60));
  }

  @Test
  void theReportCanBeReadAndIsShownBeforeItIsSigned() throws Exception {
    for (String word : List.of("report", "sign")) {
      alice.command("incident " + word);
      assertThat(
              alice
                  .awaitWindow(word.equals("sign") ? "Signing makes" : "Incident report")
                  .json()
                  .toString())
          .contains("Signed by", "DRAFT", "10. External and internal reports");
    }
    assertThat(incident.told).isEmpty();
  }

  @Test
  void aSlowCommandThatNeedsNoWindowAnswersOnceInAMessage() throws Exception {
    Semaphore answer = new Semaphore(0);
    incident.beforeOrder = answer::acquireUninterruptibly;
    fixture.service.beforePage = answer::acquireUninterruptibly;
    try {
      alice.command("incident status-update Half of the checkouts fail");
      // A window for her would be opened before the one for this later command.
      Gestures bob = fixture.slack.as(SlackFixture.BOB);
      bob.command("show 7f3");
      bob.awaitWindow("Working on it");
    } finally {
      answer.release(2);
    }
    alice.awaitTold("Recorded 1.");
    assertThat(fixture.slack.modal(SlackFixture.ALICE)).isEmpty();
  }

  @Test
  void rubbishIsRefusedWithWhatToType() throws Exception {
    refused(outside, "incident status-update it fails", "put its id after the word");
    refused(outside, "incident show 7", "TSK350");
    refused(alice, "incident sevrity 1", "/runbook incident severity");
    refused(alice, "incident severity 9", "SEV1, SEV2, SEV3, SEV4");
    refused(alice, "incident action-item bob tomorrow Mend it", "is not a time");
    refused(alice, "incident action-item-done 99999999999", "cannot be chosen");
    refused(alice, "incident deputy bob and me", "takes no");
  }

  @Test
  void everyCommandOfPeopleHasAButtonWhoseWindowCanBeSent() throws Exception {
    List<String> words =
        Stream.of(IncidentCommand.class.getAnnotation(JsonSubTypes.class).value())
            .map(JsonSubTypes.Type::name)
            .filter(word -> !word.equals("found"))
            .toList();
    for (String word : words) {
      int before = incident.told.size();
      alice.command("incident");
      alice.awaitWindow(IncidentButtons.of("more"));
      alice.clickInWindow(IncidentButtons.of("more"), "");
      alice.awaitWindow(IncidentButtons.of("settle"));
      alice.clickInWindow(IncidentButtons.of(word), "");
      if (!word.equals("acknowledge")) {
        for (JsonNode input :
            alice.awaitWindow("\"callback_id\":\"" + IncidentButtons.of(word)).inputs()) {
          alice.fill(input.path("block_id").asText(), sample(input));
        }
        alice.submit();
      }
      alice.awaitTold("Recorded " + (before + 1) + ".");
      assertThat(Json.tree(incident.told.getLast())).containsEntry("type", word);
    }
    assertThat(incident.told)
        .contains(new IncidentCommand.Sign(7), new IncidentCommand.Settle("D1", "2026-11-22"));
  }

  /** The day also fits the fields of the report that are times. */
  private static String sample(JsonNode input) {
    return switch (input.at("/element/type").asText()) {
      case "static_select" -> input.at("/element/options/0/value").asText();
      case "datetimepicker" -> "1795316400";
      default -> "2026-11-22";
    };
  }

  @Test
  void anIncidentIsOpenedByAWindowThatAsksWhoSeesIt() throws Exception {
    outside.command("incident open sev1 A key has leaked");
    outside.awaitWindow("A key has leaked");
    outside
        .fill("restricted", "@sre-oncall")
        .fill("marks", "security")
        .fill("target", "prod-a")
        .submit();
    outside.awaitTold("Opened");
    assertThat(incident.opened)
        .containsExactly(
            new IncidentOpening(
                "A key has leaked",
                "",
                List.of("prod-a"),
                IncidentSeverity.SEV1,
                "",
                true,
                "@sre-oncall",
                false,
                Optional.empty()));
  }
}
