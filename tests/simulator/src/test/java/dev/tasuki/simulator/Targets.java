package dev.tasuki.simulator;

import com.google.common.collect.Comparators;
import dev.tasuki.activities.dispatch.AuditIds;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The systems that runs change. They record every effect, and know nothing of the engine. */
final class Targets {
  static final Duration TOKEN_LIFE = Duration.ofMinutes(10);

  /** Just within the request timeout of every action. */
  static final Duration LATE = Duration.ofMillis(2_900);

  final List<Effect> effects = new ArrayList<>();

  /** The fact that approvals rest on. */
  int version = 1;

  private final Scene scene;
  private final Map<String, Instant> downUntil = new HashMap<>();

  Targets(Scene scene) {
    this.scene = scene;
  }

  void takeDown(String host, Instant until) {
    downUntil.merge(host, until, Comparators::max);
  }

  /** Throws what a client does that cannot connect. */
  void connect(String host) {
    scene.worker.delivery().requireAlive();
    if (scene.now().isBefore(downUntil.getOrDefault(host, Instant.MIN))) {
      throw error(RunbookError.TARGET_UNSENT);
    }
  }

  /** Carries a change request over the network, after its fence. */
  void send(Effect.Request request, Runnable arrive) {
    Delivery delivery = scene.worker.delivery();
    delivery.diesIf(Fault.WORKER_DIES_AFTER_THE_FENCE);
    scene.observer.sent(request, delivery);
    refuseIf(Fault.REFUSED, RunbookError.TARGET_DENIED);
    refuseIf(Fault.THROTTLED, RunbookError.TARGET_THROTTLED);
    refuseIf(Fault.CONFLICT, RunbookError.TARGET_CONFLICT);
    boolean late = delivery.has(Fault.REQUEST_LATE) || delivery.delay.isPositive();
    if (late) {
      scene.clock.after(delivery.delay.plus(LATE), arrive);
    } else if (!delivery.has(Fault.REQUEST_LOST)) {
      arrive.run();
    }
    delivery.diesIf(Fault.WORKER_DIES_AFTER_THE_REQUEST);
    if (late || delivery.has(Fault.REQUEST_LOST) || delivery.has(Fault.ANSWER_LOST)) {
      throw new UncheckedIOException(new IOException("The connection was reset."));
    }
  }

  private void refuseIf(Fault fault, RunbookError code) {
    if (scene.worker.delivery().has(fault)) {
      AuditIds.refused();
      throw error(code);
    }
  }

  /** Sends a request to an API, and returns the receipt. */
  String change(Effect.Request request) {
    Effect effect = answerTo(request);
    if (!effect.whole) {
      throw error(RunbookError.TARGET_INVALID);
    }
    return effect.receipt;
  }

  /** The same for an API that also answers normally if the change has failed. */
  Effect answerTo(Effect.Request request) {
    boolean halfway = scene.worker.delivery().has(Fault.FAILS_HALFWAY);
    List<Effect> answer = new ArrayList<>();
    send(request, () -> answer.add(apply(request, !halfway)));
    return answer.getFirst();
  }

  Effect apply(Effect.Request request, boolean whole) {
    Optional<Effect> same =
        switch (SimulatedActions.repeat(request.action())) {
          case SAFE -> like(request).findFirst();
          case TOKEN ->
              of(request.step())
                  .filter(it ->
                      it.request.token().equals(request.token())
                          && it.request.site() == request.site())
                  .filter(it -> scene.now().isBefore(it.began.plus(TOKEN_LIFE)))
                  .findFirst();
          case PROBE, ASK, ATTACH -> Optional.empty();
        };
    if (same.isEmpty()) {
      return record(request, whole);
    }
    // A target that knows the token of a whole change does nothing. A safe request acts again.
    if (!same.get().whole || SimulatedActions.repeat(request.action()) == Repeat.SAFE) {
      same.get().ended = scene.now();
    }
    same.get().whole |= whole;
    scene.say("the target recognises a repeat of %s", request);
    return same.get();
  }

  Effect record(Effect.Request request, boolean whole) {
    Effect effect = new Effect(request, "r" + (effects.size() + 1), scene.now());
    effect.whole = whole;
    scene.say("EFFECT %s", effect);
    scene.observer.happened(effect);
    effects.add(effect);
    return effect;
  }

  Stream<Effect> of(StepId step) {
    return effects.stream().filter(effect -> effect.step().equals(step));
  }

  /** The effects that a probe for this request can see. */
  Stream<Effect> like(Effect.Request request) {
    return effects.stream()
        .filter(it -> it.request.asksTheSame(request) && it.request.site() == request.site());
  }

  static RunbookException error(RunbookError code) {
    return new RunbookException(code, Text.literal(code.name()));
  }
}
