package dev.tasuki.runs.view;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.tasuki.runs.finding.RunFinding;
import dev.tasuki.runs.signed.AlertOrigin;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.loop.ItemState;
import dev.tasuki.runs.view.loop.LeftOut;
import dev.tasuki.runs.view.loop.LoopView;
import dev.tasuki.runs.view.parts.GivenAnswer;
import dev.tasuki.runs.view.parts.OpenItems;
import dev.tasuki.runs.view.parts.RunChange;
import dev.tasuki.runs.view.parts.RunLock;
import dev.tasuki.runs.view.parts.RunProgress;
import dev.tasuki.runs.view.parts.RunResults;
import dev.tasuki.runs.view.parts.StartDetails;
import dev.tasuki.runs.view.parts.UnavailableFix;
import dev.tasuki.values.message.Text;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Everything that a user is shown of a run. In JSON, the fields of its parts stand side by side.
 *
 * @param changes what the run changed, in order
 * @param steps the step tree, flattened in order
 * @param answers what users said at gates and in forms and what they ordered, oldest first
 * @param loops the progress of each loop that has many items
 * @param leftOut present if the view is folded, so that its lists have only some of those items
 */
public record RunView(
    String id,
    String runbook,
    String title,
    Target target,
    @JsonUnwrapped StartDetails start,
    @JsonUnwrapped RunProgress progress,
    @JsonUnwrapped OpenItems open,
    List<RunChange> changes,
    List<StepView> steps,
    List<GivenAnswer> answers,
    @JsonUnwrapped RunResults results,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<LoopView> loops,
    Optional<LeftOut> leftOut) {
  private static final int PARTS_OF_AN_ID = 3;
  private static final Pattern RUN_ID = Pattern.compile("[^: ]+:[^: ]+:[^: ]{10}");

  public RunView {
    changes = List.copyOf(changes);
    steps = List.copyOf(steps);
    answers = List.copyOf(answers);
    loops = List.copyOf(loops);
  }

  /** A view without long loops. */
  public RunView(
      String id,
      String runbook,
      String title,
      Target target,
      StartDetails start,
      RunProgress progress,
      OpenItems open,
      List<RunChange> changes,
      List<StepView> steps,
      List<GivenAnswer> answers,
      RunResults results) {
    this(
        id,
        runbook,
        title,
        target,
        start,
        progress,
        open,
        changes,
        steps,
        answers,
        results,
        List.of(),
        Optional.empty());
  }

  /** The number of its changes, with those that a folded view leaves out. */
  public int changeCount() {
    return changes.size() + leftOut.map(LeftOut::changes).orElse(0);
  }

  /** Whether it has changed nothing, and is not changing anything now. */
  public boolean unchanged() {
    return changeCount() == 0 && progress.underWay().isEmpty();
  }

  /** Whether it has ended with items on which it can be run again. */
  public boolean offersRerun() {
    return state().ended()
        && !reasonNamesRun()
        && loops.stream()
            .anyMatch(it -> it.failures() > 0 || (!state().good() && it.stoppedHalfway()))
        && loops.stream().allMatch(it -> it.count(ItemState.UNDONE) == 0);
  }

  public RunView withLoops(List<LoopView> others, Optional<LeftOut> folded) {
    return new RunView(
        id, runbook, title, target, start, progress, open, changes, steps, answers, results, others,
        folded);
  }

  public RunState state() {
    return progress.state();
  }

  /** Whether it is done without proof that the harm is gone, which is not shown as success. */
  public boolean unverified() {
    return shownState().equals(RunState.UNVERIFIED);
  }

  /** Whether it was started as the fix of a finding, and has found nothing left to do. */
  @JsonIgnore
  public boolean isNeedlessFix() {
    return state() == RunState.NO_ACTION && start.origin().isPresent();
  }

  /** As {@link RunState#shown}. */
  public String shownState() {
    return RunState.shown(state().word(), results.verified(), results.caveat());
  }

  /** How it ended, without its state in front; while it is open, what it is doing. */
  public Text result() {
    Text now = progress.nowText();
    return state().ended() ? now.argumentOf("now.ended", 1).orElse(now) : now;
  }

  /** The warning about what it could not close or stop. Its problems and result begin with it. */
  public Optional<Text> leftOpen() {
    return progress
        .wrongText()
        .argumentOf("left-open.all", 0)
        .map(all -> Text.of("left-open.all", all));
  }

  /** The same run with the progress that its running steps have reported. */
  public RunView withProgress(Text now, List<StepView> others) {
    return new RunView(
        id,
        runbook,
        title,
        target,
        start,
        progress.withNow(now),
        open,
        changes,
        others,
        answers,
        results,
        loops,
        leftOut);
  }

  public RunView withLocks(List<RunLock> locks) {
    return new RunView(
        id,
        runbook,
        title,
        target,
        start,
        progress,
        open.withLocks(locks),
        changes,
        steps,
        answers,
        results,
        loops,
        leftOut);
  }

  public RunView withChanges(List<RunChange> others) {
    return new RunView(
        id, runbook, title, target, start, progress, open, others, steps, answers, results, loops,
        leftOut);
  }

  public RunView withAnswers(List<GivenAnswer> others) {
    return new RunView(
        id, runbook, title, target, start, progress, open, changes, steps, others, results, loops,
        leftOut);
  }

  public RunView withNotes(List<Text> notes) {
    return new RunView(
        id,
        runbook,
        title,
        target,
        start,
        progress.withNotes(notes),
        open,
        changes,
        steps,
        answers,
        results,
        loops,
        leftOut);
  }

  public RunView withFinding(Optional<RunFinding> finding) {
    return withResults(results.withFinding(finding));
  }

  /**
   * The part whose change leads to a new chat message. Earlier builds did not have the rest, so in
   * a replay it must not cause one.
   */
  public RunView worthAnnouncing() {
    return new RunView(
        id,
        runbook,
        title,
        target,
        start,
        progress.withUnderWay(List.of()),
        open,
        changes.stream().map(RunChange::worthAnnouncing).toList(),
        steps.stream().map(step -> step.withOmission(Optional.empty())).toList(),
        List.of(),
        results.withFinding(Optional.empty()),
        loops,
        leftOut);
  }

  public RunView withUnavailable(List<UnavailableFix> fixes) {
    return withResults(results.withUnavailable(fixes));
  }

  private RunView withResults(RunResults other) {
    return new RunView(
        id, runbook, title, target, start, progress, open, changes, steps, answers, other, loops,
        leftOut);
  }

  /** For a run that executes what this one has looked at. Altered values are left out. */
  public SortedMap<String, Object> parametersForExecution() {
    SortedMap<String, Object> real = new TreeMap<>(start.parameters());
    real.keySet().removeAll(alteredParameters());
    return start.triage().map(it -> it.forExecution(real)).orElse(real);
  }

  /**
   * The parameters that come from a masked or shortened field of the alert. No other run takes
   * them.
   */
  public Set<String> alteredParameters() {
    return start.alert().map(it -> it.altered().keySet()).orElse(Set.of());
  }

  /**
   * What a run that follows from this one is offered as its reason. Empty where the reason only
   * names the run that started this one: of a child, and of a triage's diagnosis of older releases.
   * An agent's reason never passes as a member's.
   */
  public String reasonForExecution() {
    if (reasonIsSchedule() && !reasonNamesRun()) {
      return start.requester().name();
    }
    return start
        .alert()
        .map(AlertOrigin::name)
        .orElse(reasonNamesRun() || start.agent().isPresent() ? "" : start.reason());
  }

  /** Whether its reason only names the run that started this one. */
  public boolean reasonNamesRun() {
    return id.split(":", -1).length > PARTS_OF_AN_ID || RUN_ID.matcher(start.reason()).matches();
  }

  /** Whether a schedule has started it, whose cron expression then stands as its reason. */
  public boolean reasonIsSchedule() {
    return start.requester().name().startsWith("schedule:") && start.origin().isEmpty();
  }

  /** The first loop item with this name or path that has not begun. */
  public Optional<StepView> waitingItem(String named) {
    return steps().stream()
        .filter(it -> it.isItem(named) && it.state() == StepState.PENDING)
        .findFirst();
  }
}
