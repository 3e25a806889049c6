package dev.tasuki.activities.handler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.tasuki.activities.dispatch.Calls;
import dev.tasuki.activities.dispatch.RecordingAttempt;
import dev.tasuki.activities.handler.ActionHandler.Outcome;
import dev.tasuki.catalogue.Fidelity;
import dev.tasuki.catalogue.kubernetes.node.CordonNode;
import dev.tasuki.catalogue.kubernetes.node.CordonNode.Input;
import dev.tasuki.catalogue.kubernetes.node.CordonNode.Output;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Look;
import dev.tasuki.values.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

final class PreparingHandlerTest {
  private static final Input INPUT = new Input("n1");

  private final List<String> log = new ArrayList<>();
  private final Scripted handler = new Scripted();

  /** Changes one number from what it is to 5; the number is its only fact. */
  private final class Scripted implements PreparingHandler<Input, Output> {
    private int number = 1;
    private Optional<Prepared<Output>> instead = Optional.empty();
    private Runnable beforeSending = () -> {};

    @Override
    public Prepared<Output> prepare(Input input, Attempt attempt) {
      if (instead.isPresent()) {
        return instead.get();
      }
      int read = number;
      if (read == 5) {
        return Prepared.nothing(
                fact(read),
                List.of("nothing"),
                new Output(false, "", ""),
                attempt.call().attempt() > 1)
            .afterLoss(attempt.call().approvedFacts().orElseGet(TreeMap::new));
      }
      return Prepared.change(fact(read), List.of("from " + read), () -> send(read))
          .rehearsedBy(() -> log.add("rehearsed"));
    }

    private Output send(int read) {
      beforeSending.run();
      if (number != read) {
        throw new IllegalStateException("changed meanwhile");
      }
      number = 5;
      log.add("sent");
      return new Output(true, "", "");
    }

    @Override
    public <T> T readAgain(Attempt attempt, Supplier<T> readAndSend) {
      try {
        return readAndSend.get();
      } catch (IllegalStateException changed) {
        log.add("read again");
        return readAndSend.get();
      }
    }
  }

  private static SortedMap<String, Object> fact(int number) {
    return new TreeMap<>(Map.of(CordonNode.NODE_UID, "number " + number));
  }

  private Outcome<Output> act(ActionCall call) {
    return handler.act(INPUT, new RecordingAttempt(call));
  }

  @Test
  void whoLooksIsToldAndNothingIsSent() {
    assertThat(handler.look(INPUT, new RecordingAttempt(Calls.of("node", "n1"))))
        .satisfies(look -> assertThat(look.facts()).isEqualTo(fact(1)))
        .satisfies(look -> assertThat(look.effects()).containsExactly("from 1"));
    assertThat(log).containsExactly("rehearsed");
  }

  @Test
  void aStringOfAnOwnActionIsShownAsItIsInEveryLanguage() {
    List<String> effects = List.of("evicts 7 pods");

    Look look = Prepared.change(fact(1), effects, () -> "sent").look(Fidelity.FULL);

    assertThat(look.effectTexts()).map(text -> text.in(Locale.JAPANESE)).isEqualTo(effects);
  }

  @Test
  void aLookOfAnOwnActionOrOfAnOldHistoryIsNotTranslated() {
    String effect = "the pod is gone";
    Look own = new Look(new TreeMap<>(), List.of(effect), Fidelity.FULL);
    ObjectNode stored = Json.read(Json.write(own), ObjectNode.class);
    Look carried = Json.read(stored.toString(), Look.class);
    stored.remove("effectTexts");
    Look old = Json.read(stored.toString(), Look.class);

    assertThat(carried.effectTexts().getFirst().in(Locale.JAPANESE)).isEqualTo(effect);
    assertThat(old.effectTexts().getFirst().in(Locale.JAPANESE)).isEqualTo(effect);
  }

  @Test
  void whatWasApprovedIsSentOnceAndWithoutARehearsal() {
    assertThat(act(Calls.approved(Calls.of("node", "n1"), fact(1))).changed()).isTrue();
    assertThat(log).containsExactly("sent");
  }

  @Test
  void whatIsOtherwiseThanApprovedIsNotSent() {
    ActionCall call = Calls.approved(Calls.of("node", "n1"), fact(2));
    assertThatThrownBy(() -> act(call)).hasMessageContaining("number 2", "number 1");
    assertThat(log).isEmpty();
  }

  @Test
  void whatSomebodyElseHasDoneBeforeTheFirstAttemptIsADifferenceToo() {
    handler.number = 5;
    ActionCall call = Calls.approved(Calls.of("node", "n1"), fact(1));
    assertThatThrownBy(() -> act(call)).hasMessageContaining("number 1", "number 5");
  }

  @Test
  void whatALostAttemptMayHaveDoneIsNoDifference() {
    handler.number = 5;
    ActionCall second = Calls.repeated(Calls.approved(Calls.of("node", "n1"), fact(1)));
    assertThat(act(second).changed()).isTrue();
    assertThat(log).isEmpty();
  }

  @Test
  void whatChangesBetweenReadingAndSendingIsComparedAgain() {
    handler.beforeSending = () -> handler.number = 3;
    ActionCall call = Calls.approved(Calls.of("node", "n1"), fact(1));
    assertThatThrownBy(() -> act(call)).hasMessageContaining("number 1", "number 3");
    assertThat(log).containsExactly("read again");
  }

  private Outcome<Output> meetAConflict() {
    log.add("conflict");
    throw new IllegalStateException("changed meanwhile");
  }

  @Test
  void aConflictWhileWaitingForTheEndSendsNothingAgain() {
    handler.instead =
        Optional.of(
            Prepared.awaited(fact(1), List.of(), () -> log.add("sent"), _ -> meetAConflict()));

    assertThatThrownBy(() -> act(Calls.of("node", "n1"))).hasMessage("changed meanwhile");
    assertThat(log).containsExactly("sent", "conflict");
  }

  @Test
  void aChangeInStepsBeginsOnceAndReadsNothingForItsEffects() {
    Supplier<List<String>> effects =
        () -> {
          log.add("read for people");
          return List.of();
        };
    handler.instead = Optional.of(Prepared.inSteps(fact(1), effects, this::meetAConflict));

    assertThatThrownBy(() -> act(Calls.of("node", "n1"))).hasMessage("changed meanwhile");
    assertThat(log).containsExactly("conflict");
  }

  @Test
  void aLookThatMayNotRehearseProvesNothing() {
    Prepared<String> change = Prepared.change(fact(1), List.of(), () -> "sent");
    ActionCall call = Calls.of("node", "n1");

    Look diagnosed =
        change
            .rehearsedUnlessDiagnosing(Calls.diagnosing(call), () -> log.add("diagnosing"))
            .look(Fidelity.FULL);
    Look rehearsed =
        change.rehearsedUnlessDiagnosing(call, () -> log.add("executing")).look(Fidelity.FULL);

    assertThat(diagnosed.fidelity()).isEqualTo(Fidelity.NONE);
    assertThat(rehearsed.fidelity()).isEqualTo(Fidelity.FULL);
    assertThat(log).containsExactly("executing");
  }
}
