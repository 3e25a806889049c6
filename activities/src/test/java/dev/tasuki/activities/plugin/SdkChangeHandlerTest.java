package dev.tasuki.activities.plugin;

import static dev.tasuki.activities.plugin.ChangeUnderTest.CALL;
import static dev.tasuki.activities.plugin.ChangeUnderTest.INPUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.activities.handler.ActionHandler;
import dev.tasuki.activities.handler.ApprovedFacts;
import dev.tasuki.activities.plugin.ChangeUnderTest.Output;
import dev.tasuki.configuration.plugin.PluginSettings;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.protocol.activity.ProbeAnswer;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.sdk.Failure;
import dev.tasuki.sdk.Preview;
import dev.tasuki.sdk.Probe;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.json.Json;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class SdkChangeHandlerTest {
  private static final String IDEMPOTENT = "\"repeat\": \"safe\"";
  private static final ActionCall APPROVED =
      Calls.approved(CALL, new TreeMap<>(Map.of("state", "off")));

  private final ChangeUnderTest change = new ChangeUnderTest();
  private final RecordingAttempt attempt = new RecordingAttempt(APPROVED);

  /** Returns the call that follows one which failed in {@code apply}. */
  private ActionCall afterLoss(ActionCall call) {
    RecordingAttempt lost = new RecordingAttempt(call);
    ChangeUnderTest.Method<Output> usual = change.apply;
    change.apply =
        context -> {
          usual.call(context);
          context.progress("half-way");
          throw new IOException("cut");
        };
    change.fails(RunbookError.OUTCOME_UNKNOWN, lost);
    change.apply = usual;
    return next(lost);
  }

  private static ActionCall next(RecordingAttempt lost) {
    return Calls.repeated(Calls.hinted(lost.call(), Json.tree(lost.lastProgress())));
  }

  private ProbeAnswer probe(ActionCall call) {
    return change.handler().probe(INPUT, new RecordingAttempt(call));
  }

  @Test
  void aChangeIsAppliedOnlyWithTheApprovedFacts() {
    assertThat(change.act(attempt))
        .isEqualTo(new ActionHandler.Outcome<>(Map.of("previous", "off"), true));

    assertThat(change.fails(RunbookError.APPROVAL_STALE, new RecordingAttempt(APPROVED)))
        .contains("state");
    assertThat(change.applied).hasValue(1);
  }

  @Test
  void nothingIsAppliedInADryRunWithoutTheFenceOrWithoutAnIdentity() {
    change.fails(
        RunbookError.NOT_ALLOWED, new RecordingAttempt(Calls.with(CALL, "mode", Mode.DRY_RUN)));
    change.fails(RunbookError.FENCED, new RecordingAttempt(CALL).refusedAfter(0));
    change.fails(RunbookError.TARGET_UNCONFIGURED, attempt, "\"target\": \"cluster\"");
    change.fails(RunbookError.TARGET_UNCONFIGURED, attempt, "\"target\": \"account\"");

    assertThat(change.applied).hasValue(0);
  }

  static Stream<ChangeUnderTest.Method<Output>> faults() {
    return Stream.of(
        _ -> {
          throw new ConnectException("the second request");
        },
        _ -> {
          throw new StackOverflowError();
        },
        _ -> {
          throw new Failure(Failure.Kind.NOT_FOUND, "It is gone.");
        },
        context -> new Output(context.setting("absent")),
        _ -> new Output(null),
        _ -> null);
  }

  @ParameterizedTest
  @MethodSource("faults")
  void everyFaultInApplyLeavesTheOutcomeUnknown(ChangeUnderTest.Method<Output> fault) {
    change.apply = fault;

    change.fails(RunbookError.OUTCOME_UNKNOWN, attempt);
    change.fails(RunbookError.OUTCOME_UNKNOWN, attempt, IDEMPOTENT);
  }

  @Test
  void aProbeCannotDenyAChangeWhoseApplyHasReturned() {
    change.probe = _ -> Probe.didNotHappen();
    assertThat(probe(afterLoss(CALL))).isInstanceOf(ProbeAnswer.DidNotHappen.class);

    change.state = "off";
    change.apply = _ -> null;
    change.fails(RunbookError.OUTCOME_UNKNOWN, attempt);

    assertThat(probe(next(attempt))).isInstanceOf(ProbeAnswer.CannotTell.class);
  }

  @Test
  void aProbeGetsOnlyFactsFromBeforeItsOwnChange() {
    change.probe = context -> Probe.happened(ChangeUnderTest.previous(context));
    ActionCall lost = afterLoss(CALL);

    assertThat(probe(lost))
        .isEqualTo(probe(APPROVED))
        .isEqualTo(
            new ProbeAnswer.Happened(
                new ActionAnswer(new TreeMap<>(Map.of("previous", "off")), true)));
    for (ActionCall other :
        List.of(CALL, Calls.with(lost, "group", 2), Calls.afterReset(APPROVED))) {
      assertThatThrownBy(() -> probe(other)).hasMessageContaining("not known");
    }
  }

  @Test
  void afterAResetATokenProvesAChangeButNotItsAbsence() {
    change.probe =
        context ->
            context.token().equals(change.state)
                ? Probe.happened(new Output(""))
                : Probe.didNotHappen();
    assertThat(probe(Calls.afterReset(CALL))).isInstanceOf(ProbeAnswer.CannotTell.class);

    change.state = CALL.token();
    assertThat(probe(Calls.afterReset(CALL))).isInstanceOf(ProbeAnswer.Happened.class);
  }

  @Test
  void anUngatedChangeIsRepeatedOverItsOwnEffectAndKeepsTheOldValue() {
    ActionCall repeat = afterLoss(CALL);
    change.apply = context -> context.unchanged(ChangeUnderTest.previous(context));

    assertThat(change.act(new RecordingAttempt(repeat), IDEMPOTENT))
        .isEqualTo(new ActionHandler.Outcome<>(Map.of("previous", "off"), true));
    assertThat(change.act(new RecordingAttempt(CALL), IDEMPOTENT).changed()).isFalse();
  }

  @Test
  void theOldValueOutlastsANewApprovalButNotOtherInputs() {
    ActionCall anew =
        Calls.with(
            Calls.approved(afterLoss(APPROVED), new TreeMap<>(Map.of("state", "on"))), "group", 2);
    ActionCall other = Calls.with(anew, "input", Map.of("flag", "search"));

    assertThat(change.act(new RecordingAttempt(anew), IDEMPOTENT).output())
        .isEqualTo(Map.of("previous", "off"));
    assertThat(change.act(new RecordingAttempt(other), IDEMPOTENT).output())
        .isEqualTo(Map.of("previous", "on"));
  }

  @Test
  void aRepeatOverAlteredFactsAsksAgainUnlessTheProbeFindsTheChange() {
    RecordingAttempt repeat = new RecordingAttempt(afterLoss(APPROVED));

    change.fails(RunbookError.APPROVAL_STALE, repeat, IDEMPOTENT);
    change.probe = _ -> Probe.didNotHappen();
    change.fails(RunbookError.APPROVAL_STALE, repeat, IDEMPOTENT);
    change.probe = context -> Probe.happened(ChangeUnderTest.previous(context));

    assertThat(change.act(repeat, IDEMPOTENT))
        .isEqualTo(new ActionHandler.Outcome<>(Map.of("previous", "off"), true));
    assertThat(change.applied).hasValue(1);
  }

  private void configure(String url, String... targets) {
    change.settings =
        new PluginSettings(new TreeMap<>(Map.of("url", url)), new TreeMap<>(), List.of(targets));
  }

  @Test
  void anApprovalIsBoundToTheSettings() {
    configure("https://a.example.com");
    Look shown =
        ApprovedFacts.withImplementation(change.handler(), change.handler().look(INPUT, attempt));
    ActionCall approved = Calls.approved(CALL, shown.facts());
    assertThat(shown.facts().toString()).doesNotContain("example.com");

    configure("https://a.example.com", CALL.target().name());
    ApprovedFacts.checkImplementation(change.handler(), approved);
    configure("https://b.example.com");
    assertThatThrownBy(() -> ApprovedFacts.checkImplementation(change.handler(), approved))
        .hasMessageContaining("settings sha256:");
  }

  @Test
  void aLostAttemptIsProbedOrRepeatedOnlyWithItsOwnSettings() {
    configure("https://a.example.com");
    change.probe = _ -> Probe.didNotHappen();
    ActionCall lost = afterLoss(CALL);
    change.state = "off";

    configure("https://b.example.com");
    assertThatThrownBy(() -> probe(lost)).hasMessageContaining("settings of plug-in flags");
    assertThatThrownBy(() -> read(lost)).hasMessageContaining("settings of plug-in flags");
    assertThat(read(CALL)).isEqualTo(Map.of("previous", "off"));
    change.fails(RunbookError.CONTRACT_UNMET, new RecordingAttempt(lost), IDEMPOTENT);
    assertThat(change.applied).hasValue(1);

    configure("https://a.example.com");
    assertThat(probe(lost)).isInstanceOf(ProbeAnswer.DidNotHappen.class);
    assertThat(read(lost)).isEqualTo(Map.of("previous", "off"));
    assertThat(change.act(new RecordingAttempt(lost), IDEMPOTENT).changed()).isTrue();
  }

  /** Calls a read of the same plug-in, as a runbook's own probe does. */
  private Object read(ActionCall call) {
    return new SdkReadHandler(
            ((SdkChangeHandler) change.handler()).action(), (_, _) -> new Output(change.state))
        .read(INPUT, new RecordingAttempt(call));
  }

  @Test
  void aPreviewIsBoundedAndCannotPassTheFence() {
    change.preview =
        _ ->
            Stream.iterate(
                    Preview.of("a\n\u202e".repeat(9_000)), preview -> preview.effect("More."))
                .skip(50)
                .findFirst()
                .orElseThrow();
    assertThat(change.handler().look(INPUT, attempt).effects())
        .hasSize(20)
        .allSatisfy(line -> assertThat(line).hasSizeLessThan(700).doesNotContain("\n", "\u202e"));

    change.preview = _ -> Preview.of("Sets it.").fact("state", "a".repeat(20_000));
    assertThat(change.fails(RunbookError.OWN_ACTION_INVALID, attempt)).contains("exceed");

    change.preview =
        context -> {
          context.fence();
          return Preview.of("Sets it.");
        };
    assertThat(change.fails(RunbookError.OWN_ACTION_INVALID, attempt)).contains("only apply");
    assertThat(attempt.fences()).isZero();
  }
}
