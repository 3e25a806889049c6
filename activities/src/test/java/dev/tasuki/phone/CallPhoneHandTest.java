package dev.tasuki.phone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activity.HandList;
import dev.tasuki.activity.HandsOfYaml;
import dev.tasuki.activity.RecordingAttempt;
import dev.tasuki.attempt.ProbeAnswer;
import dev.tasuki.aws.QueuedAws;
import dev.tasuki.catalogue.people.CallPhone;
import dev.tasuki.outbound.Systems;
import dev.tasuki.people.Addressees;
import dev.tasuki.problem.RunbookError;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CallPhoneHandTest {
  private static final Map<String, String> INPUT =
      Map.of("person", "aiko", "message", "Checkout fails.");

  @AutoClose private final FakeTwilio twilio = new FakeTwilio();
  private final HandsOfYaml hands = with("");
  private final RecordingAttempt attempt = HandsOfYaml.attempt(INPUT);

  private HandsOfYaml with(String keys) {
    return HandsOfYaml.of(
        HandsOfYaml.LOOPBACK
            + "systems: { voice: { %s%s } }\npeople: { members: { aiko: { phone: '+819012345678' }, ben: {} } }"
                .formatted(twilio.keys(), keys));
  }

  @Test
  void markupIsReadOutInTheLanguageOfTheMessage() {
    assertThat(
            hands.act(
                CallPhone.CONTRACT,
                Map.of("person", "aiko", "message", "障害\u0007</Say><Dial>1</Dial>\n& {{x}}")))
        .isEqualTo(new CallPhone.Output(true, false));
    twilio.ending = "no-answer";
    assertThat(hands.act(CallPhone.CONTRACT, INPUT).answered()).isFalse();
    assertThat(twilio.calls)
        .containsExactly(
            "+819012345678 ja-JP 障害＜/Say＞＜Dial＞1＜/Dial＞ ＆ ｛｛x｝｝",
            "+819012345678 en-US Checkout fails.");
  }

  @ParameterizedTest
  @CsvSource({"acknowledged,true,true", "answered,true,false", "nothing,false,false"})
  void aFlowTellsWhetherTheKeyWasPressed(String variable, boolean answered, boolean acknowledged) {
    twilio.ending = variable;
    assertThat(with(", flow: " + FakeTwilio.FLOW).act(CallPhone.CONTRACT, INPUT))
        .isEqualTo(new CallPhone.Output(answered, acknowledged));
    assertThat(twilio.calls).containsExactly("+819012345678 Checkout fails.");
  }

  @Test
  void afterALostAnswerAPersonIsAsked() {
    twilio.faults.put("POST", 0);
    hands.fails(RunbookError.OUTCOME_UNKNOWN, CallPhone.CONTRACT, attempt);
    assertThat(hands.probe(CallPhone.CONTRACT, attempt)).isInstanceOf(ProbeAnswer.CannotTell.class);
    assertThat(twilio.calls).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 200, 404, 429, 503})
  void troubleAfterTheCallWasPlacedNeverReadsAsNotCalled(int fault) {
    twilio.faults.put("GET", fault);
    hands.fails(RunbookError.OUTCOME_UNKNOWN, CallPhone.CONTRACT, attempt);
    twilio.faults.clear();
    twilio.ending = "in-progress";
    assertThatThrownBy(() -> hands.probe(CallPhone.CONTRACT, attempt))
        .hasMessageContaining("has not ended");
    twilio.ending = "completed";
    assertThat(hands.probe(CallPhone.CONTRACT, attempt)).isInstanceOf(ProbeAnswer.Happened.class);
    assertThat(hands.act(CallPhone.CONTRACT, attempt).answered()).isTrue();
    assertThat(twilio.calls).hasSize(1);
  }

  @Test
  void refusalsPlaceNoCall() {
    hands.fails(
        RunbookError.TARGET_UNCONFIGURED,
        CallPhone.CONTRACT,
        Map.of("person", "ben", "message", "Hello"));
    hands.fails(RunbookError.FENCED, CallPhone.CONTRACT, attempt.refusedAfter(0));
    with(", user: SK1").fails(RunbookError.TARGET_DENIED, CallPhone.CONTRACT, INPUT);
    twilio.faults.put("POST", 429);
    assertThat(hands.fails(RunbookError.TARGET_THROTTLED, CallPhone.CONTRACT, INPUT))
        .contains("\"voice\"");
    assertThat(twilio.calls).isEmpty();
  }

  @Test
  void theDoctorTriesTheLoginAndCallsNobody() {
    assertThat(List.of(hands, with(", flow: " + FakeTwilio.FLOW), with(", user: SK1")))
        .map(HandsOfYaml::healthy)
        .containsExactly(true, true, false);
    assertThat(twilio.calls).isEmpty();
  }

  @Test
  void aCallOfConnectIsFollowedToItsEndAfterAReadFailed() {
    try (QueuedAws aws =
        new QueuedAws()
            .then(200, "{'ContactId':'c-1'}")
            .then(200, "{'Contact':{}}")
            .thenError(403, "AccessDeniedException", "no")
            .then(200, "{'Contact':{'DisconnectTimestamp':1}}")
            .then(200, "{'Attributes':{'acknowledged':'true'}}")) {
      Systems systems =
          HandsOfYaml.of(
                  HandsOfYaml.ACCOUNT
                      + "systems: { voice: { kind: connect, account: tools, from: '+12025550100', instance: '%1$s', flow: '%1$s' } }"
                          .formatted(new UUID(0, 0)))
              .systems();
      Addressees people = ((CallPhoneHand) hands.hands().of(CallPhone.CONTRACT)).people();
      HandsOfYaml connect =
          new HandsOfYaml(
              new HandList(List.of(new CallPhoneHand(systems, aws.calls(), people)), Set.of()),
              systems);
      assertThat(connect.fails(RunbookError.OUTCOME_UNKNOWN, CallPhone.CONTRACT, attempt))
          .contains("\"voice\"");
      assertThat(connect.probe(CallPhone.CONTRACT, attempt).toString())
          .contains("acknowledged=true");
      assertThat(aws.asked())
          .filteredOn(request -> request.contains("outbound-voice"))
          .singleElement()
          .asString()
          .contains("+819012345678", "Checkout fails.");
    }
  }
}
