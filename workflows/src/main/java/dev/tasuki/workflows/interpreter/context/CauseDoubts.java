package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.catalogue.kubernetes.diagnosis.Diagnose;
import dev.tasuki.protocol.activity.ActionAnswer;
import dev.tasuki.protocol.activity.ListedCause;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runbook.definition.Step;
import dev.tasuki.runbook.outline.Outline;
import dev.tasuki.runs.standing.StandingTerms;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the reasons why the diagnoses of an unattended run do not confirm a cause. No standing
 * approval covers a change while there is one.
 *
 * <p>Nothing says which cause a runbook has picked, so every listed cause has to be confirmed, and
 * one of them related. The latest answer of each step counts, also in a premise or a guard.
 */
public record CauseDoubts(Run run) {
  /** A diagnosis is in doubt until it answers, since the run may go on after its failure. */
  public void begin(Node node) {
    if (isDiagnosis(node.step) && !run.memory.doubts.wasConfirmedBy(node.path)) {
      expect(node);
    }
  }

  /** The same holds for a child that diagnoses, and that the run waits for. */
  public void beginChild(Node node, RunbookDefinition child) {
    if (Outline.of(child).placedSteps().stream().anyMatch(it -> isDiagnosis(it.step()))) {
      expect(node);
    }
  }

  public void answered(Node node, ActionAnswer answer) {
    if (isDiagnosis(node.step) && isUnattended()) {
      ListedCause.in(answer).ifPresentOrElse(causes -> judge(node, causes), () -> expect(node));
    }
  }

  /** A child that was cancelled or terminated reports nothing, so it stays in doubt. */
  public void childEnded(Node node, Event.ChildEnded end) {
    if (end.outcome().good()) {
      run.memory.doubts.dismiss(node.path);
    }
    end.doubt().ifPresent(why -> run.memory.doubts.raise(node.path, why));
  }

  /** The first doubt that concerns a step. It cannot read what other items of its loops found. */
  public Optional<Text> about(Node node) {
    return run.memory.doubts.byPath().entrySet().stream()
        .filter(doubt -> node.items().stream().noneMatch(it -> isBeside(doubt.getKey(), it)))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  /**
   * Why no standing approval covers what this run hands to a child or to its parent. Values that a
   * person has entered travel the same ways as those of a diagnosis.
   */
  public Optional<Text> handedOn(Node node) {
    return isUnattended() && wasAttended()
        ? Optional.of(Text.of("standing.outside.attended"))
        : about(node);
  }

  /** Whether a person may have entered a value in this run, or steered it. */
  public boolean wasAttended() {
    return run.memory.forms().values().stream().anyMatch(form -> form.revision > 0)
        || (run.memory.follows(RuleChange.WAITING_KEEPS_THE_STANDING_APPROVAL)
            ? run.memory.responders.haveAttended()
            : run.memory.steps().values().stream().anyMatch(step -> step.holds.count() > 0));
  }

  private void judge(Node node, List<ListedCause> causes) {
    Optional<ListedCause> unconfirmed = causes.stream().filter(it -> !it.confirmed()).findFirst();
    if (unconfirmed.isPresent()) {
      run.memory.doubts.raise(
          node.path, Text.of("standing.outside.unconfirmed", unconfirmed.get().object()));
    } else if (causes.stream().anyMatch(ListedCause::related)) {
      run.memory.doubts.confirm(node.path, subject(node));
    } else if (verifiesFix(node)) {
      run.memory.doubts.dismiss(node.path);
    } else {
      run.memory.doubts.raise(node.path, Text.of("standing.outside.no-cause"));
    }
  }

  /** Whether the run has made a change, and looks again at what had a confirmed cause. */
  private boolean verifiesFix(Node node) {
    return node.role != Node.Role.GUARD
        && run.memory.doubts.wasConfirmedFor(subject(node))
        && run.memory.stack().stream().anyMatch(it -> it.kind != RunMemory.Undoable.Kind.FINALLY);
  }

  private String subject(Node node) {
    Map<String, Object> input = run.step(node).inputs.values();
    return run.target(node).name()
        + "/"
        + input.get("namespace")
        + "/"
        + input.getOrDefault("of", "");
  }

  private void expect(Node node) {
    if (isUnattended()) {
      run.memory.doubts.raise(node.path, Text.of("standing.outside.no-result"));
    }
  }

  private boolean isUnattended() {
    return StandingTerms.isUnattended(run.start.body());
  }

  private static boolean isBeside(String path, Node item) {
    return path.startsWith(item.around().orElseThrow().path + ".")
        && !path.startsWith(item.path + "/");
  }

  private static boolean isDiagnosis(Step step) {
    return step instanceof Step.Action call && call.action().equals(Diagnose.CONTRACT.name());
  }
}
