package dev.tasuki.starter.slack;

import dev.tasuki.protocol.api.AnswerRequest;
import dev.tasuki.protocol.api.CommandRequest;
import dev.tasuki.protocol.api.DecisionRequest;
import dev.tasuki.protocol.api.DelayedStart;
import dev.tasuki.protocol.api.DelayedStartRequest;
import dev.tasuki.protocol.api.OneOffPlan;
import dev.tasuki.protocol.api.OneOffRequest;
import dev.tasuki.protocol.api.PlanAnswer;
import dev.tasuki.protocol.api.RepeatedStart;
import dev.tasuki.protocol.api.ReviewRequest;
import dev.tasuki.protocol.api.RunPage;
import dev.tasuki.protocol.api.RunSummary;
import dev.tasuki.protocol.api.ScheduleSummary;
import dev.tasuki.protocol.api.StartAnswer;
import dev.tasuki.protocol.api.StartRequest;
import dev.tasuki.protocol.api.SwitchRequest;
import dev.tasuki.protocol.oncall.OnCallView;
import dev.tasuki.protocol.oncall.ShiftRequest;
import dev.tasuki.protocol.oneoff.Proposer;
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.ReviewView;
import dev.tasuki.runs.view.RunState;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.starter.decision.Decisions;
import dev.tasuki.starter.delayed.DelayedStarts;
import dev.tasuki.starter.failure.FixStarts;
import dev.tasuki.starter.failure.OpenFailures;
import dev.tasuki.starter.failure.Reruns;
import dev.tasuki.starter.failure.RunsAgain;
import dev.tasuki.starter.library.Runbooks;
import dev.tasuki.starter.lock.RunLocks;
import dev.tasuki.starter.oncall.OnCallShifts;
import dev.tasuki.starter.oneoff.OneOffForms;
import dev.tasuki.starter.oneoff.OneOffRuns;
import dev.tasuki.starter.output.LatestOutput;
import dev.tasuki.starter.output.RunOutputs;
import dev.tasuki.starter.pause.Switching;
import dev.tasuki.starter.run.RunViewers;
import dev.tasuki.starter.run.Runs;
import dev.tasuki.starter.run.StartChoices;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.starter.schedule.Schedules;
import dev.tasuki.starter.slack.dialog.RunService;
import dev.tasuki.starter.slack.dialog.RunService.OpenRun;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Joins the services that the API calls into the one that Slack's dialogs use, so that their tests
 * need no Temporal.
 */
record StarterRunService(
    Runs runs,
    Decisions decisions,
    Switching switching,
    RunLocks runLocks,
    RunViewers viewers,
    Runbooks library,
    WorkerChoices workers,
    OnCallShifts shifts,
    FixStarts fixes,
    Reruns reruns,
    RunsAgain again,
    DelayedStarts delayed,
    OpenFailures broken,
    Schedules schedules,
    OneOffRuns oneOff,
    OneOffForms forms,
    RunOutputs outputs)
    implements RunService {
  private static final Set<String> ENDED =
      Arrays.stream(RunState.values())
          .filter(RunState::ended)
          .map(RunState::word)
          .collect(Collectors.toUnmodifiableSet());

  @Override
  public StartAnswer start(Person person, StartRequest request, String requestId) {
    return runs.start(person, request, Optional.of(requestId));
  }

  @Override
  public StartChoices startable(Person person, RunbookDefinition runbook) {
    return runs.choices(person, runbook);
  }

  @Override
  public RepeatedStart repetition(Person person, String run) {
    return again.of(person, run);
  }

  @Override
  public boolean offersAgain(Person person, RunView run) {
    return again.isOffered(person, run);
  }

  @Override
  public DelayedStart startLater(Person person, DelayedStartRequest request, String requestId) {
    return delayed.add(person, request, Optional.of(requestId));
  }

  @Override
  public List<DelayedStart> delayedStarts(Person person) {
    return delayed.list(person);
  }

  @Override
  public Answer cancelDelayed(Person person, String id) {
    return delayed.cancel(person, id);
  }

  @Override
  public FixStarts.FixStart fix(Person person, String run, int number) {
    return fixes.start(person, run, number);
  }

  @Override
  public Optional<RunPage> asking(Person person, String run) {
    return new FirstRequest(id -> runs.page(person, id)).of(run);
  }

  @Override
  public OpenFailures.Found failures(Person person, Locale language) {
    return broken.of(person, language);
  }

  @Override
  public List<ScheduleSummary> schedulesNeedingAttention(Person person) {
    return schedules.needingAttention(person);
  }

  @Override
  public List<Pause> pauses(Person person) {
    return viewers.switches(person, switching.shown()).paused();
  }

  @Override
  public List<OnCallView> onCall(Person person) {
    return shifts.all(person);
  }

  @Override
  public OnCallView shift(Person person, ShiftRequest request) {
    return shifts.order(person, request);
  }

  @Override
  public PlanAnswer plan(Person person, StartRequest request) {
    return runs.plan(person, request);
  }

  @Override
  public OneOffForms.Choices oneOffChoices(Person person) {
    return forms.choices(person);
  }

  @Override
  public OneOffRequest filledOneOff(Person person, OneOffRequest given) {
    return forms.filled(person, given);
  }

  @Override
  public OneOffPlan planOneOff(Person person, OneOffRequest request) {
    return oneOff.plan(Proposer.of(person), request);
  }

  @Override
  public StartAnswer startOneOff(Person person, OneOffRequest request, String requestId) {
    return oneOff.start(Proposer.of(person), request, Optional.of(requestId));
  }

  @Override
  public LatestOutput output(Person person, String run, String step, Locale language) {
    RunPage page = page(person, run);
    return LatestOutput.of(page.view(), outputs.of(page), step, language);
  }

  @Override
  public Answer decide(Person person, String run, DecisionRequest request) {
    return decisions.decide(person, run, request);
  }

  @Override
  public RunPage page(Person person, String run) {
    return runs.page(person, runs.find(person, run));
  }

  @Override
  public RunPage page(Person person, String run, String step) {
    return runs.page(person, runs.find(person, run), Optional.of(ItemSelection.of(step)));
  }

  @Override
  public StartAnswer rerun(Person person, String run) {
    return reruns.start(person, run);
  }

  @Override
  public List<OpenRun> open(Person person) {
    return runs.open(person, StarterRunService::openRun).stream()
        .filter(run -> !ENDED.contains(run.summary().state()))
        .toList();
  }

  private static OpenRun openRun(ListedRun run) {
    RunSummary summary = run.summary();
    // In any other state the memo may be outdated.
    boolean waits = summary.waitsFor().equals(Optional.of(RunSummary.WaitsFor.PEOPLE));
    return new OpenRun(
        summary,
        waits ? run.waits().stream().flatMap(wait -> wait.who().stream()).toList() : List.of(),
        run.temporary());
  }

  @Override
  public Answer command(Person person, String run, CommandRequest request) {
    return decisions.command(person, runs.find(person, run), request);
  }

  @Override
  public Answer answer(Person person, String run, AnswerRequest request) {
    return decisions.answer(person, run, request);
  }

  @Override
  public ReviewView toReview(Person person, String run) {
    String id = runs.find(person, run);
    viewers.check(person, id);
    return decisions.toReview(id);
  }

  @Override
  public Answer review(Person person, String run, ReviewRequest request) {
    return decisions.review(person, run, request);
  }

  @Override
  public Answer turn(Person person, SwitchRequest request) {
    return switching.turn(person, request);
  }

  @Override
  public RunLocks.Page locks(Person person, int number, int size) {
    RunLocks.Page page = runLocks.list(number, size);
    return new RunLocks.Page(viewers.locks(person, page.locks()), page.more());
  }

  @Override
  public List<CheckedRunbook> runbooks() {
    return library.all().stream().flatMap(runbook -> runbook.source().stream()).toList();
  }

  @Override
  public List<String> choices(
      Person person, String runbook, Target cluster, String kind, String typed) {
    return workers.of(person, runbook, cluster, kind, typed);
  }

  @Override
  public boolean isUnlisted(String runbook) {
    return library.isUnlisted(runbook);
  }
}
