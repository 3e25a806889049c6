package dev.tasuki.simulator;

import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.outline.PlacedStep;
import dev.tasuki.runbook.outline.PreviewLinks;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Judges each request and effect at the moment at which it happens. */
final class EffectChecks implements Scene.Observer {
  private final Scene scene;
  private final SimulatedTemporal temporal;
  private final Exemptions exemptions;

  /**
   * A violation is not thrown through the worker, which would handle it as a failure of its action.
   */
  private Optional<Invariant.Violation> found = Optional.empty();

  EffectChecks(Scene scene, SimulatedTemporal temporal) {
    this.scene = scene;
    this.temporal = temporal;
    this.exemptions = new Exemptions(scene, temporal);
  }

  void throwIfViolated() {
    if (found.isPresent()) {
      throw found.get();
    }
  }

  private void judge(Runnable checks) {
    try {
      checks.run();
    } catch (Invariant.Violation violation) {
      found = found.or(() -> Optional.of(violation));
    }
  }

  @Override
  public void sent(Effect.Request request, Delivery delivery) {
    judge(() -> {
      Invariant.KNOWS_FIRST.require(
          delivery.doubts.isEmpty(),
          "a change began beside an unknown outcome",
          List.of(request, delivery.doubts));
      new ApprovalChecks(scene).sent(request, delivery.call());
      scene.timed.sent(
          request, Objects.requireNonNull(temporal.runs.get(request.step().run())).interpreter());
      Invariant.APPROVED.require(
          !scene.failover.isChangeUnasked(delivery.call()),
          "a run went on after a failover without asking",
          request);
      Invariant.LIMITS_HOLD.require(
          !scene.switches.isPaused(delivery.call()), "a change began during a pause", request);
      Invariant.LIMITS_HOLD.require(
          !scene.switches.isFrozen() || exemptions.passesFreeze(request.step()),
          "a change began during a freeze",
          request);
    });
  }

  @Override
  public void happened(Effect effect) {
    judge(() -> {
      checkOnce(effect);
      if (!effect.request.byHand() && !exemptions.mayOutliveItsLimits(effect)) {
        checkLocks(effect);
        checkAtMost(effect);
      }
    });
  }

  @Override
  public void scriptEnded(Effect effect) {
    if (!exemptions.mayOutliveItsLock(effect)) {
      judge(() -> checkLocks(effect));
    }
  }

  /** Each try of a change on a host may be undone separately. */
  private void checkOnce(Effect effect) {
    Effect.Request request = effect.request;
    Optional<StepId> change = effect.step().undoes();
    // ApprovalChecks requires a new preview and a new approval for each effect of such a script.
    if (PreviewLinks.hasPreview(scene.plan.written(effect.step()).step())
        || request.value().equals("by hand")
        || change.filter(scene.statements.askedForValues::contains).isPresent()) {
      return;
    }
    long before =
        scene
            .targets
            .of(effect.step())
            .filter(
                it -> it.request.asksTheSame(request) && scene.now().isBefore(it.repeatableFrom))
            .filter(it -> !exemptions.isForgottenManualWork(it) && !exemptions.isOutOfSight(it))
            .count();
    long allowed = change.map(it -> triesThatFit(it, request)).orElse(1L);
    Invariant.ONCE.require(
        before < Math.max(1, allowed),
        scene.plan.isCleanup(effect.step())
            ? "a cleanup happened twice"
            : "a change happened twice",
        effect);
  }

  /** An undo that names a receipt does not belong to the tries that had another effect. */
  private long triesThatFit(StepId change, Effect.Request undo) {
    List<String> receipts =
        scene
            .targets
            .of(change)
            .filter(it -> it.request.host().equals(undo.host()))
            .map(it -> it.receipt)
            .toList();
    int others = receipts.contains(undo.value()) ? receipts.size() - 1 : 0;
    return temporal.tries.count(change, undo.host()) - others;
  }

  private void checkLocks(Effect effect) {
    String run = effect.step().run();
    SimulatedExecution execution = Objects.requireNonNull(temporal.runs.get(run));
    String target = execution.input.start().body().target().name();
    for (PlacedStep around : scene.plan.written(effect.step()).outwards().reversed()) {
      target = around.step().cover().target().map(Template::text).orElse(target);
      for (Template lock : around.step().cover().locks()) {
        Set<String> holders = temporal.locks.holders(target + "/" + lock.text());
        Invariant.LIMITS_HOLD.require(
            (holders.contains(SimulatedLocks.claim(run, execution.ids.first()))
                    || execution.wasTerminated())
                && holders.stream().allMatch(it -> it.startsWith(run.split(":", 2)[0])),
            "a change was made without its lock",
            List.of(effect, holders));
      }
    }
  }

  private void checkAtMost(Effect effect) {
    for (PlacedStep around : scene.plan.written(effect.step()).outwards()) {
      int at = effect.step().path().indexOf(around.step().name() + ".");
      if (around.step() instanceof Step.Loop loop && at >= 0) {
        String items = effect.step().path().substring(0, at + loop.name().length() + 1);
        long busy =
            Stream.concat(
                    Stream.of(effect),
                    scene.targets.effects.stream().filter(it -> !it.ended.isBefore(scene.now())))
                .filter(it ->
                    it.step().run().equals(effect.step().run())
                        && it.step().path().startsWith(items))
                .filter(it -> !it.request.byHand() && !exemptions.mayOutliveItsLimits(it))
                .filter(it -> it.equals(effect) || !exemptions.runsBesideTheRollback(it))
                .map(it -> it.step().path().charAt(items.length()))
                .distinct()
                .count();
        Invariant.LIMITS_HOLD.require(
            busy <= loop.atMost(), "too many items of a loop were at work", effect);
      }
    }
  }
}
