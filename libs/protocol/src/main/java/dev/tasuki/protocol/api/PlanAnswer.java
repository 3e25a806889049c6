package dev.tasuki.protocol.api;

import dev.tasuki.runbook.pinned.AppliedSetting;
import dev.tasuki.runbook.plan.PlannedStep;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.asked.ShownScript;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.message.WithEnglish;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * {@code POST /api/v1/plans}: what a start would do, before it is asked for.
 *
 * @param definitionDigest shown to a start as its {@code definition}, it starts this and no other
 * @param parameters checked and complete
 * @param changes the steps that may change something, in the order of the file
 * @param steps everything that may run, as far as it is known, in the order of the file
 * @param gates the approval requests that may be asked, and who may answer them
 * @param open other open runs on the same target, one line for each
 * @param settings what tasuki.yml has changed of the runbook, and of those that it runs
 * @param scripts the steps that run a script, with its whole text
 */
public record PlanAnswer(
    String runbook,
    String title,
    String definitionDigest,
    Target target,
    SortedMap<String, Object> parameters,
    List<Change> changes,
    List<PlannedStep> steps,
    List<PlannedGate> gates,
    List<String> open,
    List<AppliedSetting> settings,
    List<ShownScript> scripts) {
  public PlanAnswer {
    parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    changes = List.copyOf(changes);
    steps = List.copyOf(steps);
    gates = List.copyOf(gates);
    open = List.copyOf(open);
    settings = List.copyOf(settings);
    scripts = List.copyOf(scripts);
  }

  /**
   * One step that may change something.
   *
   * @param title as far as it is known before the run
   * @param gate the approval request that is asked before it; empty if none is
   * @param undoText the action, or {@code none} with the reason, as the runbook says it
   * @param when the conditions without which it is not made, by their titles; the steps have the
   *     expressions
   * @param undoTitles of the steps, or the action, that take it back
   * @param ruledOut whether the parameters keep this run from making it
   */
  public record Change(
      String step,
      String title,
      String action,
      String risk,
      Optional<String> gate,
      @WithEnglish("undo") Text undoText,
      List<String> when,
      List<String> undoTitles,
      boolean ruledOut) {
    public Change {
      undoTitles = List.copyOf(undoTitles);
      when = List.copyOf(when);
    }
  }

  /**
   * A gate.
   *
   * @param risk the highest of what it covers
   * @param target where that is
   * @param approvals one entry for each approval that is needed, each by another person: the groups
   *     of which one is enough for it
   * @param people who may approve if this person asks for the run
   * @param expires how long the approval request stays open
   * @param forms of the runbook: who answers one of them may not approve
   * @param nobodyText why nobody may pass it, or why it is not known yet who
   */
  public record PlannedGate(
      String step,
      String ask,
      String risk,
      String target,
      List<List<String>> approvals,
      List<String> people,
      Optional<Duration> expires,
      List<String> forms,
      @WithEnglish("nobody") Optional<Text> nobodyText) {
    public PlannedGate {
      approvals = approvals.stream().map(List::copyOf).toList();
      people = List.copyOf(people);
      forms = List.copyOf(forms);
    }
  }
}
