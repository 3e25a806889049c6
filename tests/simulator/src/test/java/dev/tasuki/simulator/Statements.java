package dev.tasuki.simulator;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Multimap;
import dev.tasuki.catalogue.Repeat;
import dev.tasuki.runs.view.parts.HeldStep;
import dev.tasuki.runs.view.parts.OpenApproval;
import dev.tasuki.runs.view.run.RollbackPreview;
import dev.tasuki.values.error.RunbookError;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What people have approved, asked for and taken upon themselves. No loss of history erases it. */
final class Statements {
  /** A retry of such a hold only lets the step begin. It asks for no repeat. */
  private static final Set<String> NOT_ABOUT_THE_CHANGE =
      Stream.of(
              RunbookError.FROZEN,
              RunbookError.PLACE_CHANGED,
              RunbookError.CHANGED_MEANWHILE,
              RunbookError.LOCK_BUSY,
              RunbookError.QUESTION_CLOSED,
              RunbookError.EVIDENCE_LOST)
          .map(RunbookError::id)
          .collect(Collectors.toSet());

  final List<Approval> approvals = new ArrayList<>();

  /** By run, what approvers read when they accepted another place or file. */
  final Multimap<String, String> accepted = ArrayListMultimap.create();

  final Set<StepId> passed = new HashSet<>();

  /** The runs that were aborted without undo and {@code finally}. */
  final Set<String> left = new HashSet<>();

  final Set<String> closed = new HashSet<>();

  /** The steps whose work a person has done by hand. */
  final Set<StepId> confirmed = new HashSet<>();

  /** The changes about whose undo the run has asked, because it lacked a place or a value. */
  final Set<StepId> askedForValues = new HashSet<>();

  /** The timed changes that a responder has told the run not to undo. */
  final Set<StepId> kept = new HashSet<>();

  /** The runs in which a responder has skipped a step. */
  final Set<String> skipped = new HashSet<>();

  /** The loop items that were skipped while they were waiting. */
  final Set<StepId> leftOut = new HashSet<>();

  /** By run, what was shown to the responder who ordered its rollback. */
  final Map<String, RollbackPreview> previews = new HashMap<>();

  /** The steps with an unknown outcome at which a responder has ordered a rollback. */
  final Set<StepId> givenUp = new HashSet<>();

  /** The steps that a responder has retried when last asked about their unknown outcome. */
  final Set<StepId> retriedInDoubt = new HashSet<>();

  private final Set<Effect> dealtWith = new HashSet<>();
  private final Set<Effect> beforeASetBack = new HashSet<>();
  private final Scene scene;

  record Approval(String run, OpenApproval request, String by, Instant at) {}

  Statements(Scene scene) {
    this.scene = scene;
  }

  Effect doByHand(StepId step, String action, String host, String value) {
    return scene.targets.record(
        new Effect.Request(step, action, host, 0, value, "", scene.now()), true);
  }

  boolean isDealtWith(Effect effect) {
    return dealtWith.contains(effect);
  }

  /** A run that is set back asks again about what it has forgotten. */
  void setBack() {
    dealtWith.clear();
    beforeASetBack.addAll(scene.targets.effects);
  }

  boolean precedesASetBack(Effect effect) {
    return beforeASetBack.contains(effect);
  }

  void answered(StepId step, HeldStep held, Command command) {
    if (held.code().equals(RunbookError.UNDO_VALUES_UNKNOWN.id())) {
      step.undoes().ifPresent(askedForValues::add);
    }
    if (held.unknown()) {
      retriedInDoubt.remove(step);
    }
    switch (command) {
      case RETRY, RETRY_WITH_OTHER_INPUT -> {
        if (held.unknown()) {
          retriedInDoubt.add(step);
        }
        if (!held.path().equals(HeldStep.CANCELLATION)) {
          retried(step, held);
        }
      }
      case SKIP -> {
        if (held.code().equals(RunbookError.CHANGED_MEANWHILE.id())) {
          step.undoes().ifPresent(kept::add);
        }
        if (!held.unknown()) {
          skipped.add(step.run());
        }
      }
      case SKIP_ITEM -> {
        Invariant.KNOWS_FIRST.require(
            !held.unknown(), "an item was skipped with an unknown outcome", step);
        skipped.add(step.run());
      }
      case CONFIRM -> confirmed.add(step);
      case ACCEPT -> accepted.put(step.run(), held.whyText().english());
      case PASS_FREEZE -> passed.add(step);
      case CLOSE -> closed.add(step.run());
      case UNDO, ABORT_AND_UNDO -> {
        if (held.unknown()) {
          givenUp.add(step);
        }
      }
      default -> {}
    }
  }

  /** Takes each hold that one command for all failed items has ended for a retry of its own. */
  void retriedAll(String run, List<HeldStep> before, List<HeldStep> after) {
    for (HeldStep held : before) {
      if (after.stream()
          .noneMatch(it -> it.path().equals(held.path()) && it.revision() == held.revision())) {
        StepId step = new StepId(run, held.path());
        Invariant.KNOWS_FIRST.require(
            !held.unknown(), "an unknown outcome was retried with the failed items", step);
        held.retry().ifPresent(_ -> retried(step, held));
      }
    }
  }

  private void retried(StepId step, HeldStep held) {
    boolean attachesAgain = held.whyText().argumentOf("execution.out-of-reach", 0).isPresent();
    if (attachesAgain
        || held.whyText().argumentOf("run.time", 0).isPresent()
        || (NOT_ABOUT_THE_CHANGE.contains(held.code()) && !held.action().isEmpty())) {
      return;
    }
    // A hold can say that its retry repeats another step.
    StepId meant =
        Stream.of("retry.anew", "retry.repeats")
            .flatMap(key -> held.whyText().argumentOf(key, 1).stream())
            .map(path -> new StepId(step.run(), path.english()))
            .findFirst()
            .orElse(step);
    boolean forgotten = scene.wasSetBack();
    for (Effect effect : scene.targets.effects) {
      // Only what the retry has announced may happen again.
      boolean announced = held.retry().orElseThrow().repeats().contains(effect.step().path());
      if (!forgotten && !announced) {
        continue;
      }
      if ((isDealtWith(effect) && !forgotten)
          || !(effect.step().equals(meant)
              || (!effect.whole && scene.plan.isWithin(effect.step(), step)))) {
        continue;
      }
      Repeat repeat = SimulatedActions.repeat(effect.request.action());
      boolean keepsToken = held.unknown() && repeat == Repeat.TOKEN && !forgotten;
      effect.repeatableFrom = keepsToken ? effect.began.plus(Targets.TOKEN_LIFE) : scene.now();
      effect.disowned |=
          held.unknown() && repeat != Repeat.SAFE && (repeat != Repeat.ATTACH || forgotten);
      if (!keepsToken && repeat != Repeat.SAFE && (announced || held.unknown())) {
        dealtWith.add(effect);
      }
    }
  }
}
