package dev.tasuki.activities.systems.phone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.aws.QueuedAws;
import dev.tasuki.activities.dispatch.HandlerList;
import dev.tasuki.activities.dispatch.HandlersOfYaml;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.activities.outbound.Systems;
import dev.tasuki.activities.recipient.Addressees;
import dev.tasuki.catalogue.systems.CallPhone;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.values.error.RunbookError;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CallPhoneHandlerTest {
  private static final Map<String, String> INPUT =
      Map.of("person", "aiko", "message", "Checkout fails.");

  @AutoClose private final FakeTwilio twilio = new FakeTwilio();
  private final HandlersOfYaml handlers = with("");
  private final RecordingAttempt attempt = HandlersOfYaml.attempt(INPUT);

  private HandlersOfYaml with(String keys) {
    return HandlersOfYaml.of(
        HandlersOfYaml.LOOPBACK
            + "systems: { voice: { %s%s } }\npeople: { members: { aiko: { phone: '+819012345678' }, ben: {} } }"
                .formatted(twilio.keys(), keys));
  }

  @Test
  void markupIsReadOutInTheLanguageOfTheMessage() {
    assertThat(
            handlers.act(
                CallPhone.CONTRACT,
                Map.of("person", "aiko", "message", "障害\u0007</Say><Dial>1</Dial>\n& {{x}}")))
        .isEqualTo(new CallPhone.Output(true, false));
    twilio.ending = "no-answer";
    assertThat(handlers.act(CallPhone.CONTRACT, INPUT).answered()).isFalse();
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
    handlers.fails(RunbookError.OUTCOME_UNKNOWN, CallPhone.CONTRACT, attempt);
    assertThat(handlers.probe(CallPhone.CONTRACT, attempt))
        .isInstanceOf(ProbeAnswer.CannotTell.class);
    assertThat(twilio.calls).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 200, 404, 429, 503})
  void troubleAfterTheCallWasPlacedNeverReadsAsNotCalled(int fault) {
    twilio.faults.put("GET", fault);
    handlers.fails(RunbookError.OUTCOME_UNKNOWN, CallPhone.CONTRACT, attempt);
    twilio.faults.clear();
    twilio.ending = "in-progress";
    assertThatThrownBy(() -> handlers.probe(CallPhone.CONTRACT, attempt))
        .hasMessageContaining("has not ended");
    twilio.ending = "completed";
    assertThat(handlers.probe(CallPhone.CONTRACT, attempt))
        .isInstanceOf(ProbeAnswer.Happened.class);
    assertThat(handlers.act(CallPhone.CONTRACT, attempt).answered()).isTrue();
    assertThat(twilio.calls).hasSize(1);
  }

  @Test
  void refusalsPlaceNoCall() {
    handlers.fails(
        RunbookError.TARGET_UNCONFIGURED,
        CallPhone.CONTRACT,
        Map.of("person", "ben", "message", "Hello"));
    handlers.fails(RunbookError.FENCED, CallPhone.CONTRACT, attempt.refusedAfter(0));
    with(", user: SK1").fails(RunbookError.TARGET_DENIED, CallPhone.CONTRACT, INPUT);
    twilio.faults.put("POST", 429);
    assertThat(handlers.fails(RunbookError.TARGET_THROTTLED, CallPhone.CONTRACT, INPUT))
        .contains("\"voice\"");
    assertThat(twilio.calls).isEmpty();
  }

  @Test
  void theDoctorTriesTheLoginAndCallsNobody() {
    assertThat(List.of(handlers, with(", flow: " + FakeTwilio.FLOW), with(", user: SK1")))
        .map(HandlersOfYaml::healthy)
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
          HandlersOfYaml.of(
                  HandlersOfYaml.ACCOUNT
                      + "systems: { voice: { kind: connect, account: tools, from: '+12025550100', instance: '%1$s', flow: '%1$s' } }"
                          .formatted(new UUID(0, 0)))
              .systems();
      Addressees people = ((CallPhoneHandler) handlers.handlers().of(CallPhone.CONTRACT)).people();
      HandlersOfYaml connect =
          new HandlersOfYaml(
              new HandlerList(
                  List.of(new CallPhoneHandler(systems, aws.calls(), people)), Set.of()),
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
