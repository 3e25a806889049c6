package dev.tasuki.runbook.link;

import dev.tasuki.runbook.definition.ActionBuilder;
import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.GuardUse;
import dev.tasuki.runbook.definition.Phase;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Undo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Makes other steps of steps, innermost first. */
abstract class Rewriting {
  /** What becomes of a step, whose inside has been rewritten; empty takes it out of its list. */
  abstract Optional<Step> own(Step step);

  /** What becomes of the steps of a block that was copied in. */
  List<Step> inBlock(Step.Block block) {
    return list(block.steps());
  }

  /** What becomes of the use of a guard. */
  GuardUse guard(GuardUse use) {
    return use;
  }

  /** That one part has been made of another. */
  void made(Object now, Object before) {}

  final List<Phase> body(RunbookDefinition definition) {
    return definition.body().stream()
        .map(phase -> new Phase(phase.name(), list(phase.steps())))
        .toList();
  }

  final List<Step> list(List<Step> steps) {
    List<Step> all = new ArrayList<>();
    for (Step step : steps) {
      Step inside = inside(step);
      made(inside, step);
      own(inside)
          .ifPresent(now -> {
            made(now, step);
            all.add(now);
          });
    }
    return all;
  }

  private Step inside(Step step) {
    Step now =
        withChildren(step, step instanceof Step.Block block ? _ -> inBlock(block) : this::list)
            .copy(step.head(), cover(step.cover()));
    if (step instanceof Step.Choose before && now instanceof Step.Choose after) {
      for (int i = 0; i < before.cases().size(); i++) {
        made(after.cases().get(i), before.cases().get(i));
      }
    }
    return now instanceof Step.Action action
        ? new ActionBuilder(action).undo(action.undo().map(this::undo)).build()
        : now;
  }

  private Undo undo(Undo undo) {
    return switch (undo) {
      case Undo.BySteps bySteps -> new Undo.BySteps(list(bySteps.steps()));
      case Undo.None none -> none;
    };
  }

  final Cover cover(Cover cover) {
    return new Cover(
        cover.gate(),
        cover.guards().stream().map(this::guard).toList(),
        cover.locks(),
        cover.target(),
        list(cover.lastly()),
        cover.everywhere());
  }

  /** The same step with each list of children replaced. */
  private static Step withChildren(Step step, UnaryOperator<List<Step>> replace) {
    return switch (step) {
      case Step.Leaf leaf -> leaf;
      case Step.Block b ->
          new Step.Block(
              b.head(),
              b.block(),
              b.with(),
              b.parameters(),
              replace.apply(b.steps()),
              b.outputs(),
              b.cover());
      case Step.Group g ->
          new Step.Group(g.head(), replace.apply(g.steps()), g.cover(), g.timeout(), g.onTimeout());
      case Step.Loop loop -> loop.copy(loop.head(), loop.cover(), replace.apply(loop.steps()));
      case Step.Parallel p ->
          new Step.Parallel(
              p.head(), replace.apply(p.branches()), p.cover(), p.timeout(), p.onTimeout());
      case Step.Choose c ->
          c.withCases(
              c.cases().stream()
                  .map(o -> new Step.Case(o.when(), o.title(), replace.apply(o.steps())))
                  .toList(),
              replace.apply(c.otherwise()));
    };
  }
}
