package dev.tasuki.runbook.outline;

import dev.tasuki.runbook.definition.Cover;
import dev.tasuki.runbook.definition.Expression;
import dev.tasuki.runbook.definition.FinishFinding;
import dev.tasuki.runbook.definition.FormField;
import dev.tasuki.runbook.definition.Gate;
import dev.tasuki.runbook.definition.Parameter;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.definition.Template;
import dev.tasuki.runbook.expression.Reference;
import dev.tasuki.runbook.expression.References;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Which variables the own keys of a step name; not those of steps inside it. */
public final class StepReads {
  private final List<String> found = new ArrayList<>();

  private StepReads() {}

  public static SortedSet<Reference> of(Step step) {
    SortedSet<Reference> all = new TreeSet<>();
    expressions(step).forEach(it -> all.addAll(References.of(it)));
    return all;
  }

  /** The texts of the expressions in its own keys. */
  static List<String> expressions(Step step) {
    StepReads reads = new StepReads();
    reads.templates(step.head().title());
    step.head().when().ifPresent(reads::expression);
    reads.cover(step.cover());
    reads.kind(step);
    return reads.found;
  }

  private void kind(Step step) {
    switch (step) {
      case Step.Action action -> action(action);
      case Step.Run run -> {
        template(run.runbook());
        tree(run.with());
      }
      case Step.Block block -> tree(block.with());
      case Step.Loop loop -> {
        expression(loop.in());
        templates(loop.timeout());
      }
      case Step.Choose choose -> {
        for (Step.Case one : choose.cases()) {
          expression(one.when());
          templates(one.title());
        }
        templates(choose.timeout());
      }
      case Step.Group group -> templates(group.timeout());
      case Step.Parallel parallel -> templates(parallel.timeout());
      case Step.Ask ask -> ask(ask);
      case Step.Wait wait -> template(wait.time());
      case Step.Set set -> expressions(set.values().values());
      case Step.Assert assertion -> {
        expression(assertion.condition());
        template(assertion.message());
      }
      case Step.Finish finish -> {
        template(finish.message());
        templates(finish.next());
        tree(finish.with());
        templates(finish.verified());
        templates(finish.fix());
        templates(finish.offer());
        if (finish.finding().orElse(null) instanceof FinishFinding.Stated stated) {
          stated.templates().forEach(this::template);
        }
      }
    }
  }

  private void action(Step.Action action) {
    tree(action.with());
    expressions(action.keep().values());
    templates(action.evidence());
    templates(action.timeout());
    action
        .until()
        .ifPresent(until -> {
          expression(until.condition());
          until.giveUp().ifPresent(this::expression);
          templates(until.status());
          templates(until.giveUpMessage());
          template(until.every());
          template(until.stable());
          template(until.within());
        });
    action
        .probe()
        .ifPresent(probe -> {
          tree(probe.with());
          expression(probe.happened());
        });
  }

  private void ask(Step.Ask ask) {
    template(ask.text());
    ask.who().forEach(this::tree);
    ask.checklist().forEach(this::template);
    templates(ask.within());
    for (FormField field : ask.fields()) {
      templates(field.preset());
      templates(field.choices());
      Parameter parameter = field.parameter();
      parameter.description().ifPresent(this::tree);
    }
  }

  private void cover(Cover cover) {
    cover.gate().ifPresent(gate -> template(gate.ask()));
    cover
        .gate()
        .flatMap(Gate::limit)
        .ifPresent(limit -> {
          template(limit.length());
          templates(limit.upTo());
        });
    cover.guards().forEach(guard -> tree(guard.with()));
    cover.allLocks().forEach(this::template);
    templates(cover.target());
  }

  private void templates(Optional<Template> template) {
    template.ifPresent(this::template);
  }

  private void template(Template template) {
    tree(template.text());
  }

  private void tree(Object jsonTree) {
    found.addAll(References.expressionsIn(jsonTree));
  }

  private void expressions(Collection<Expression> expressions) {
    expressions.forEach(this::expression);
  }

  private void expression(Expression expression) {
    found.add(expression.text());
  }
}
