package dev.tasuki.activities.tests.systems;

import static org.assertj.core.api.Assertions.assertThat;

import dev.tasuki.activities.notice.ReadPageAnswers;
import dev.tasuki.catalogue.systems.PagerEvent;
import dev.tasuki.incidents.model.IncidentOpening;
import dev.tasuki.incidents.model.IncidentOrigin;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.model.IncidentView.OpenCall;
import dev.tasuki.incidents.rule.IncidentSeverity;
import dev.tasuki.protocol.notice.PageAnswers;
import dev.tasuki.protocol.notice.SentPages;
import dev.tasuki.protocol.policy.IncidentNames;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.values.message.Text;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class PageAnswersTest {
  @AutoClose private final SystemsFixture on = new SystemsFixture();

  @BeforeEach
  void pageTwice() {
    on.configure(
        "accounts:",
        """
        people:
          members: { hanako: { mail: Hanako@example.com }, taro: { mail: taro@example.com } }
          groups: { "@sre": [hanako, taro], "@csirt": [taro] }
        accounts:\
        """);
    send("trigger", 1);
    send("trigger", 2);
  }

  private void send(String op, int round) {
    on.attempt.step = op + round;
    on.act(
        PagerEvent.CONTRACT,
        new PagerEvent.Input(op, "INC-1:call-1:" + round + ":pager", "sre", "Fire", "critical"));
  }

  private static IncidentOpening opening(String restrictedTo) {
    return new IncidentOpening(
        "Fire",
        "",
        List.of(),
        IncidentSeverity.SEV2,
        "",
        false,
        restrictedTo,
        false,
        Optional.empty());
  }

  private PageAnswers read(String restrictedTo, Instant called) {
    OpenCall call = new OpenCall("call-1", List.of("@sre"), called, 2, called);
    return new ReadPageAnswers(on.configuration(), on.apis().systems(), InstantSource.system())
        .run(new SentPages("INC-1", opening(restrictedTo), List.of(call)));
  }

  private void letOnlyTheCsirtCommand() {
    on.configure(
        "accounts:", "policy: { may: [{ verbs: [command], who: [\"@csirt\"] }] }\naccounts:");
  }

  @Test
  void whoAcknowledgesAnyRoundIsKnownByTheMailAddress() {
    assertThat(read("", Instant.EPOCH)).isEqualTo(new PageAnswers(List.of(), List.of()));
    send("acknowledge", 1);
    assertThat(read("", Instant.EPOCH).answered())
        .containsExactly(new PageAnswers.Answered(new Person("hanako", List.of("@sre")), "call-1"));
    assertThat(read("", Instant.parse("2999-01-01T00:00:00Z")).answered())
        .as("a page of the same key from long before the call")
        .isEmpty();
  }

  @Test
  void whoIsUnknownOrMayNotCommandAnswersNothing() {
    send("acknowledge", 2);
    PageAnswers refused =
        new PageAnswers(List.of(), List.of(Text.of("notice.page-not-allowed", "hanako")));
    assertThat(read("@csirt", Instant.EPOCH)).isEqualTo(refused);
    letOnlyTheCsirtCommand();
    assertThat(read("", Instant.EPOCH)).isEqualTo(refused);
    on.configure("taro@", "hanako@");
    assertThat(Text.inEnglish(read("", Instant.EPOCH).notCountedTexts()))
        .singleElement()
        .asString()
        .startsWith("Hanako Yamada acknowledged a page, but no single person");
  }

  @Test
  void whatNoUserAcknowledgedIsNoAnswer() {
    send("acknowledge", 1);
    on.answer(
        request -> request.path().endsWith("/log_entries"),
        200,
        "{'more':false,'log_entries':[{'type':'acknowledge_log_entry','created_at':'2026-01-01T00:00:00Z','agent':{'id':'P1','type':'service_reference'}}]}");
    assertThat(read("", Instant.EPOCH)).isEqualTo(new PageAnswers(List.of(), List.of()));
  }

  @Test
  void anOpeningSaysWhetherThePagerTellsAndWhoOfEachGroupMayCommand() {
    assertThat(origin().pagerTells()).isTrue();
    assertThat(origin().firstPeople()).containsEntry("@sre", "hanako");
    letOnlyTheCsirtCommand();
    assertThat(origin().firstPeople())
        .isEqualTo(Map.of("@sre", "taro", "@csirt", "taro", IncidentOrigin.LAST_RESORT, "taro"));
  }

  private IncidentOrigin origin() {
    return new IncidentNames(on.configuration())
        .origin(opening(""), IncidentRecord.ofRun("triage"), "click", Instant.EPOCH);
  }
}
