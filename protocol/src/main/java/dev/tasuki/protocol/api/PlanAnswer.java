package dev.tasuki.protocol.api;

import dev.tasuki.record.Target;
import dev.tasuki.runbook.pinned.AppliedSetting;
import dev.tasuki.runbook.plan.PlannedStep;
import dev.tasuki.values.message.Beside;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
 */
public record PlanAnswer(
    String runbook,
    String title,
    String definitionDigest,
    Target target,
    SortedMap<String, Object> parameters,
    List<Change> changes,
    List<PlannedStep> steps,
    List<Question> gates,
    List<String> open,
    List<AppliedSetting> settings) {
  public PlanAnswer {
    parameters = Collections.unmodifiableSortedMap(new TreeMap<>(parameters));
    changes = List.copyOf(changes);
    steps = List.copyOf(steps);
    gates = List.copyOf(gates);
    open = List.copyOf(open);
    settings = List.copyOf(settings);
  }

  /** The changes, and those that read alike only once, with the conditions that they share. */
  public List<Change> distinctChanges() {
    Map<List<Object>, Change> distinct = new LinkedHashMap<>();
    for (Change it : changes) {
      String name = it.title().isEmpty() ? it.step() : it.title();
      distinct.merge(
          List.of(name, it.action(), it.risk(), it.gate().isPresent(), it.undo()),
          it,
          Change::alsoAs);
    }
    return List.copyOf(distinct.values());
  }

  /**
   * One step that may change something.
   *
   * @param title as far as it is known before the run
   * @param gate the approval request that is asked before it; empty if none is
   * @param undo the action, or {@code none} with the reason, as the runbook says it
   * @param when the conditions without which it is not made, in words
   */
  public record Change(
      String step,
      String title,
      String action,
      String risk,
      Optional<String> gate,
      String undo,
      @Beside Text undoText,
      List<String> when) {
    public Change {
      // An older starter does not send it.
      when = List.copyOf(Objects.requireNonNullElse(when, List.of()));
      undoText = Text.beside(undo, undoText);
    }

    private Change alsoAs(Change other) {
      return new Change(
          step,
          title,
          action,
          risk,
          gate,
          undo,
          undoText,
          when.stream().filter(other.when::contains).toList());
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
   * @param nobody why nobody may pass it, or why it is not known yet who
   */
  public record Question(
      String step,
      String ask,
      String risk,
      String target,
      List<List<String>> approvals,
      List<String> people,
      Optional<Duration> expires,
      List<String> forms,
      Optional<String> nobody) {
    public Question {
      approvals = approvals.stream().map(List::copyOf).toList();
      people = List.copyOf(people);
      forms = List.copyOf(forms);
    }
  }
}
