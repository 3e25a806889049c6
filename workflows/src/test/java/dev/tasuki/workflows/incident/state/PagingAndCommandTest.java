package dev.tasuki.workflows.incident.state;

import static dev.tasuki.incidents.model.IncidentOrigin.LAST_RESORT;
import static dev.tasuki.incidents.rule.IncidentSeverity.SEV1;
import static dev.tasuki.incidents.rule.IncidentSeverity.SEV2;
import static dev.tasuki.incidents.rule.IncidentSeverity.SEV3;
import static dev.tasuki.incidents.rule.IncidentSeverity.SEV4;
import static dev.tasuki.workflows.incident.state.SimulatedIncident.CHIE;
import static dev.tasuki.workflows.incident.state.SimulatedIncident.HANAKO;
import static dev.tasuki.workflows.incident.state.SimulatedIncident.RUN;
import static dev.tasuki.workflows.incident.state.SimulatedIncident.TARO;
import static dev.tasuki.workflows.incident.state.SimulatedIncident.openedBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentCommand.Acknowledge;
import dev.tasuki.incidents.model.IncidentCommand.Deputy;
import dev.tasuki.incidents.model.IncidentCommand.Fact;
import dev.tasuki.incidents.model.IncidentCommand.HandOver;
import dev.tasuki.incidents.model.IncidentCommand.SetPhase;
import dev.tasuki.incidents.model.IncidentCommand.SetSeverity;
import dev.tasuki.incidents.model.IncidentCommand.StatusUpdate;
import dev.tasuki.incidents.model.IncidentCommand.Take;
import dev.tasuki.incidents.model.IncidentEntry;
import dev.tasuki.incidents.model.IncidentNotice;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentPhase;
import dev.tasuki.incidents.model.IncidentView.OpenCall;
import dev.tasuki.incidents.rule.PagingMethod;
import dev.tasuki.incidents.text.IncidentText;
import dev.tasuki.protocol.incident.IncidentTold;
import dev.tasuki.protocol.notice.PageAnswers;
import dev.tasuki.protocol.notice.PageAnswers.Answered;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PagingAndCommandTest {
  private static HandOver to(String person) {
    return new HandOver(person, "The database fails over", "", "", Optional.empty());
  }

  private static Fact fact(String text) {
    return new Fact(text, Optional.empty());
  }

  @Test
  void aCallIsRepeatedAndWidenedUntilSomebodyAnswersWhoThenCommands() {
    SimulatedIncident night = openedBy(RUN, SEV2);
    night.passMinutes(11);
    assertThat(night.say(TARO, new Acknowledge()).messageText().english())
        .isEqualTo("You are now the incident commander.");
    night.passMinutes(10);
    assertThat(night.sent("pager call"))
        .containsExactly(
            "0 pager call @duty,@sre",
            "5 pager call @duty,@sre,@backup",
            "10 pager call @duty,@sre,@backup");
    assertThat(night.sent("call-over")).containsExactly("11 pager call-over @duty,@sre,@backup");
    assertThat(night.keys).doesNotHaveDuplicates();
    assertThat(night.log())
        .startsWith("triage opened the incident as SEV2")
        .containsOnlyOnce("The page was sent by pager: @duty, @sre, @backup");
    assertThatThrownBy(() -> night.say(HANAKO, new Acknowledge()))
        .hasMessageContaining("the commander is \"taro\"");
  }

  @Test
  void whoIsCalledCommandsFromTheFirstMomentAndTheCommandMovesOnWithTheCalls() {
    SimulatedIncident night = openedBy(RUN, SEV2);
    assertThat(night.commander()).isEqualTo("hanako");
    assertThat(IncidentText.of(night.view(), night.now, Locale.ENGLISH, ZoneOffset.UTC).markdown())
        .contains("Commander: hanako, paged at", "NOT CONFIRMED");
    night.passMinutes(5);
    assertThat(night.commander()).isEqualTo("taro");
    night.say(RUN, new IncidentCommand.Aware("card-data", Optional.empty(), ""));
    assertThat(night.sent("mail duty-due")).containsExactly("5 mail duty-due taro");
    night.passMinutes(30);
    assertThat(night.commander()).isEqualTo("taro");
    assertThat(night.view().unconfirmed()).isTrue();
    assertThat(night.say(HANAKO, new Acknowledge()).messageText().english())
        .startsWith("You are now the incident commander");
    assertThat(night.view().unconfirmed()).isFalse();
    assertThat(night.log())
        .filteredOn(line -> line.contains("command"))
        .containsExactly(
            "hanako is being paged, and is incident commander until someone acknowledges",
            "taro is being paged, and is incident commander until someone acknowledges",
            "hanako became incident commander");
  }

  @Test
  void whereTheTableStandsForNobodyTheNextOrTheLastResortIsCalledAtOnce() {
    IncidentOpening opening = SimulatedIncident.opening(SEV2, "");
    SimulatedIncident next =
        new SimulatedIncident(
            SimulatedIncident.origin(
                RUN, opening, "a", Map.of("@backup", "taro", LAST_RESORT, "chie")));
    assertThat(next.commander()).isEqualTo("taro");
    assertThat(next.sent("pager call")).containsExactly("0 pager call @duty,@sre,@backup");
    SimulatedIncident last =
        new SimulatedIncident(
            SimulatedIncident.origin(RUN, opening, "a", Map.of(LAST_RESORT, "chie")));
    assertThat(last.commander()).isEqualTo("chie");
    assertThat(last.sent("pager call")).containsExactly("0 pager call @duty,@sre,@backup,chie");
  }

  @Test
  void afterAChangeOfShiftItIsWhomTheCallHasReached() {
    SimulatedIncident night = openedBy(RUN, SEV2);
    night.down.add(PagingMethod.SLACK);
    night.passMinutes(10);
    IncidentNotice round = night.machine().unsent(PagingMethod.SLACK).orElseThrow();
    night
        .machine()
        .told(round, new IncidentTold(List.of("jiro"), List.of(), Optional.empty()), night.now);
    assertThat(night.commander()).isEqualTo("jiro");
  }

  @Test
  void anAcknowledgementInThePagerAnswersOnlyItsOwnCallAndOnlyOfWhomItIsFor() {
    SimulatedIncident night =
        new SimulatedIncident(
            RUN,
            new IncidentOpening(
                "Key leaked", "", List.of(), SEV2, "", true, "", false, Optional.empty()));
    PageAnswers both =
        new PageAnswers(
            List.of(new Answered(HANAKO, "call-1"), new Answered(HANAKO, "call-2")), List.of());
    night.machine().answeredInPager(both, night.now);
    night.machine().answeredInPager(both, night.now);
    night.say(HANAKO, to("taro"));
    night.passMinutes(6);
    assertThat(night.view().unconfirmed()).isFalse();
    assertThat(night.machine().paged()).singleElement().returns(List.of("@csirt"), OpenCall::to);
    assertThat(night.log())
        .containsOnlyOnce(
            "hanako acknowledged the page",
            "Some recipients were not reached by pager: hanako acknowledged a page that is for others, so the call goes on");
  }

  @Test
  void aPagerThatWasAwayGetsTheLastRoundOnceAndHoldsUpNoOtherWay() {
    SimulatedIncident night = openedBy(RUN, SEV2);
    night.down.add(PagingMethod.PAGER);
    night.passMinutes(16);
    night.down.clear();
    night.passMinutes(1);
    assertThat(night.sent("slack call")).hasSize(4);
    assertThat(night.sent("pager call"))
        .containsExactly("0 pager call @duty,@sre", "17 pager call @duty,@sre,@backup");
  }

  @Test
  void roundsThatWereMissedWithoutAWorkerAreOneRound() {
    SimulatedIncident night = openedBy(RUN, SEV1);
    night.jumpMinutes(60);
    assertThat(night.sent("phone call"))
        .containsExactly("0 phone call @duty,@sre", "60 phone call @duty,@sre,@backup");
  }

  @Test
  void theAnswerOfTheDutyDoesNotEndTheCallOfTheCsirt() {
    SimulatedIncident night =
        new SimulatedIncident(
            RUN,
            new IncidentOpening(
                "Key leaked", "", List.of(), SEV2, "", true, "", false, Optional.empty()));
    night.say(HANAKO, new Acknowledge());
    night.passMinutes(6);
    assertThat(night.sent("pager call")).endsWith("5 pager call @csirt");
    night.say(CHIE, new Acknowledge());
    assertThat(night.view().calls()).isEmpty();
    assertThat(night.commander()).isEqualTo("hanako");
  }

  @Test
  void aKeyOfThePhoneAnswersTheCall() {
    SimulatedIncident night = openedBy(RUN, SEV1);
    night.down.add(PagingMethod.PHONE);
    night.passMinutes(5);
    night
        .machine()
        .told(
            night.machine().unsent(PagingMethod.PHONE).orElseThrow(),
            new IncidentTold(
                List.of("taro"), List.of(Text.literal("hanako has no phone")), Optional.of("taro")),
            night.now);
    assertThat(night.commander()).isEqualTo("taro");
    assertThat(night.view().calls()).isEmpty();
    assertThat(night.log())
        .contains("Some recipients were not reached by phone: hanako has no phone");
  }

  @Test
  void aRestrictedIncidentCallsAndHearsOnlyItsGroup() {
    SimulatedIncident night = new SimulatedIncident(RUN, SimulatedIncident.opening(SEV1, "@csirt"));
    night.passMinutes(30);
    assertThat(night.sent("call")).isNotEmpty().allMatch(line -> line.endsWith(" @csirt"));
    assertThatThrownBy(() -> night.say(HANAKO, new Acknowledge()))
        .hasMessageStartingWith("no incident");
  }

  @Test
  void theOldCommanderCommandsUntilTheNewOneHasTaken() {
    SimulatedIncident night = openedBy(HANAKO, SEV2);
    assertThatThrownBy(() -> night.say(TARO, new Take("")))
        .hasMessageContaining("not asked to take over");
    assertThatThrownBy(() -> night.say(TARO, to("chie")))
        .hasMessageContaining("only the commander");
    night.say(HANAKO, to("taro"));
    night.passMinutes(6);
    assertThat(night.commander()).isEqualTo("hanako");
    assertThat(night.sent("call-to-command"))
        .startsWith("0 slack call-to-command taro")
        .contains("5 pager call-to-command taro");
    assertThatThrownBy(() -> night.say(CHIE, new Take("")))
        .hasMessageContaining("not asked to take over");
    night.say(TARO, new Take("I wait for the failover"));
    night.passMinutes(20);
    assertThat(night.commander()).isEqualTo("taro");
    assertThat(night.view().handOver()).isEmpty();
    assertThat(night.sent("news-due")).containsExactly("24 slack news-due taro");
    assertThatThrownBy(() -> night.say(HANAKO, new SetSeverity(SEV3, "better")))
        .hasMessageContaining("ask \"taro\"");
  }

  @Test
  void newsIsAskedForAtFourFifthsOfTheCadenceAndASilentCommanderIsRelieved() {
    SimulatedIncident night = openedBy(HANAKO, SEV1);
    night.say(HANAKO, new Deputy("chie"));
    night.passMinutes(21);
    assertThat(night.sent("news-due"))
        .containsExactly("12 slack news-due hanako", "15 slack news-due hanako,chie");
    assertThat(night.view().handOver()).isEmpty();
    night.passMinutes(6);
    assertThat(night.sent("pager call-to-command"))
        .containsExactly("22 pager call-to-command chie", "27 pager call-to-command chie,@duty");
    assertThat(night.commander()).isEqualTo("hanako");
    night.say(CHIE, new Take(""));
    assertThat(night.commander()).isEqualTo("chie");
    assertThat(night.view().deputy()).isEmpty();
  }

  @Test
  void aSilentCommanderWhoSpeaksAgainKeepsTheCommand() {
    SimulatedIncident night = openedBy(HANAKO, SEV1);
    night.passMinutes(23);
    night.say(HANAKO, fact("I was on the phone"));
    assertThat(night.view().handOver()).isEmpty();
    assertThatThrownBy(() -> night.say(TARO, new Take("")))
        .hasMessageContaining("not asked to take over");
  }

  @Test
  void afterFourHoursAnotherIsCalledToCommandAndTimeHasRaisedTheSeverity() {
    SimulatedIncident night = openedBy(HANAKO, SEV3);
    for (int minutes = 0; minutes < 240; minutes += 20) {
      assertThat(night.view().handOver()).isEmpty();
      assertThat(night.view().severity()).isEqualTo(minutes < 120 ? SEV3 : SEV2);
      night.say(HANAKO, new StatusUpdate("We look on", false));
      night.say(HANAKO, new StatusUpdate("We look on", true));
      night.passMinutes(20);
    }
    assertThat(night.view().handOver().orElseThrow().why()).isEqualTo("too-long");
    assertThat(night.view().handOver().orElseThrow().situation()).isEqualTo("We look on");
    night.say(HANAKO, to("hanako"));
    assertThat(night.view().handOver()).isEmpty();
    night.passMinutes(119);
    assertThat(night.view().severity()).isEqualTo(SEV2);
    night.passMinutes(1);
    assertThat(night.view().severity()).isEqualTo(SEV1);
  }

  @Test
  void anybodyRaisesTheSeverityAndOnlyTheCommanderLowersItWithAReason() {
    SimulatedIncident night = openedBy(new Person("jiro", List.of("@sre")), SEV4);
    night.say(RUN, new SetSeverity(SEV1, ""));
    assertThat(night.sent("phone call")).containsExactly("0 phone call @duty");
    assertThat(night.view().newsDue()).contains(night.now.plus(Duration.ofMinutes(15)));
    assertThatThrownBy(() -> night.say(RUN, new SetSeverity(SEV2, "calm")))
        .hasMessageContaining("only the commander");
    Person jiro = new Person("jiro", List.of("@sre"));
    assertThatThrownBy(() -> night.say(jiro, new SetSeverity(SEV2, " ")))
        .hasMessageContaining("needs a reason");
    night.say(jiro, new SetSeverity(SEV4, "a test of the alert"));
    assertThat(night.machine().nextDeadline()).isEmpty();
  }

  @Test
  void aResolvedIncidentIsQuietAndOneThatComesBackIsNot() {
    SimulatedIncident night = openedBy(HANAKO, SEV2);
    assertThatThrownBy(() -> night.say(TARO, new SetPhase(IncidentPhase.RESOLVED, "")))
        .hasMessageContaining("only the commander");
    night.say(HANAKO, new SetPhase(IncidentPhase.RESOLVED, ""));
    assertThat(night.machine().nextDeadline()).isEmpty();
    night.passDays(2);
    night.say(TARO, new SetPhase(IncidentPhase.INVESTIGATING, "it is back"));
    assertThat(night.view().severity()).isEqualTo(SEV2);
    assertThat(night.machine().nextDeadline()).contains(night.now.plus(Duration.ofMinutes(24)));
  }

  @Test
  void aClickCountsOnceForEachPerson() {
    SimulatedIncident night = openedBy(RUN, SEV2);
    assertThat(night.say(HANAKO, new Acknowledge(), "same").counted()).isTrue();
    assertThat(night.say(HANAKO, new Acknowledge(), "same").counted()).isFalse();
    assertThat(night.say(TARO, fact("seen"), "same").counted()).isTrue();
    assertThat(night.log()).containsOnlyOnce("hanako acknowledged the page");
  }

  @Test
  void aRunNeitherAnswersCallsNorCommands() {
    SimulatedIncident night = openedBy(RUN, SEV2);
    for (IncidentCommand command :
        List.of(new Acknowledge(), new Take(""), new SetPhase(IncidentPhase.RESOLVED, ""))) {
      assertThatThrownBy(() -> night.say(RUN, command)).hasMessageContaining("only a person");
    }
  }

  @Test
  void aPageThatIsSentAgainIsLoggedAndLetsTheNextCallGoFirst() {
    SimulatedIncident incident = SimulatedIncident.openedBy(HANAKO, SEV2);
    incident.down.add(PagingMethod.PAGER);
    incident.say(HANAKO, new IncidentCommand.Call("@dba", ""));
    incident.say(HANAKO, new IncidentCommand.Call("@csirt", ""));
    IncidentMachine machine = incident.machine();
    IncidentNotice first = machine.unsent(PagingMethod.PAGER).orElseThrow();
    machine.told(
        first,
        new IncidentTold(
            List.of(), List.of(Text.unkeyed("@dba is throttled")), Optional.empty(), true),
        incident.now);
    assertThat(incident.log()).anyMatch(line -> line.contains("@dba is throttled"));
    incident.down.clear();
    incident.sent.clear();
    incident.passMinutes(0);
    assertThat(incident.sent).containsExactly("0 pager call @csirt", "0 pager call @dba");
  }

  /** Otherwise a replay would change the digest of a report that an earlier release signed. */
  @Test
  void whoWasReachedIsLoggedWithTheFieldsOfEarlierReleases() {
    assertThat(openedBy(RUN, SEV2).view().log())
        .filteredOn(entry -> entry.kind() == IncidentEntry.Kind.REACHED)
        .isNotEmpty()
        .allSatisfy(entry ->
            assertThat(Json.tree(entry))
                .containsOnlyKeys("number", "at", "kind", "by", "subject", "text"));
  }
}
