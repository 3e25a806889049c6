package dev.tasuki.starter.slack.dialog;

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
import dev.tasuki.runbook.check.CheckedRunbook;
import dev.tasuki.runbook.definition.RunbookDefinition;
import dev.tasuki.runs.pause.Pause;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.start.Target;
import dev.tasuki.runs.view.ReviewView;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.starter.failure.FixStarts;
import dev.tasuki.starter.failure.OpenFailures;
import dev.tasuki.starter.lock.RunLocks;
import dev.tasuki.starter.oneoff.OneOffForms;
import dev.tasuki.starter.output.LatestOutput;
import dev.tasuki.starter.run.StartChoices;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What users in Slack can do to runs, by the same rules as everywhere. Each method throws a {@link
 * dev.tasuki.values.error.RunbookException} whose message is for that person.
 */
public interface RunService {
  /** The same {@code requestId} of the same person is the same run. */
  StartAnswer start(Person person, StartRequest request, String requestId);

  /** Where and how the person may start a runbook. */
  StartChoices startable(Person person, RunbookDefinition runbook);

  /** The start that repeats a run, which is found as by {@link #page}; nothing is started. */
  RepeatedStart repetition(Person person, String run);

  /** Whether the person can be offered to repeat this run. */
  boolean offersAgain(Person person, RunView run);

  /** As {@link #start}, at a later time. */
  DelayedStart startLater(Person person, DelayedStartRequest request, String requestId);

  List<DelayedStart> delayedStarts(Person person);

  Answer cancelDelayed(Person person, String id);

  /** As {@link FixStarts#start}. */
  FixStarts.FixStart fix(Person person, String run, int number);

  /**
   * Waits a short while for the first approval request of a run that has just been started.
   *
   * @return the run that asks, which may be a child; absent if none does in time
   */
  Optional<RunPage> asking(Person person, String run);

  /** What is broken now. */
  OpenFailures.Found failures(Person person, Locale language);

  List<ScheduleSummary> schedulesNeedingAttention(Person person);

  List<Pause> pauses(Person person);

  /** What a start would do; nothing is started. */
  PlanAnswer plan(Person person, StartRequest request);

  /** As {@link OneOffForms#choices}. */
  OneOffForms.Choices oneOffChoices(Person person);

  /** As {@link OneOffForms#filled}. */
  OneOffRequest filledOneOff(Person person, OneOffRequest given);

  /** The steps that pasted commands become; nothing is started. */
  OneOffPlan planOneOff(Person person, OneOffRequest request);

  /** As {@link #start}, for a confirmed plan of a one-off run. */
  StartAnswer startOneOff(Person person, OneOffRequest request, String requestId);

  /** As {@link LatestOutput#of}, of a run that is found as by {@link #page}. */
  LatestOutput output(Person person, String run, String step, Locale language);

  /** Answers an approval request; a refusal changes nothing. */
  Answer decide(Person person, String run, DecisionRequest request);

  /** One run, by its id or a unique prefix of its hash. */
  RunPage page(Person person, String run);

  /** The same, with the loop item that has this step in place of the usual samples. */
  RunPage page(Person person, String run, String step);

  /** As {@link Reruns#start}. */
  StartAnswer rerun(Person person, String run);

  /**
   * An open run, as it is known without a worker.
   *
   * @param asked the groups whose approval or answer it waits for; empty where it does not say
   * @param temporary the temporary measure that it is there to end
   */
  record OpenRun(RunSummary summary, List<String> asked, Optional<String> temporary) {
    public OpenRun {
      asked = List.copyOf(asked);
    }
  }

  /** Open runs, newest first. */
  List<OpenRun> open(Person person);

  Answer command(Person person, String run, CommandRequest request);

  Answer answer(Person person, String run, AnswerRequest request);

  /** What is to be reviewed of a run, which is found as by {@link #page}. */
  ReviewView toReview(Person person, String run);

  Answer review(Person person, String run, ReviewRequest request);

  Answer turn(Person person, SwitchRequest request);

  /** A page of locks, from 1 on. */
  RunLocks.Page locks(Person person, int page, int size);

  List<OnCallView> onCall(Person person);

  OnCallView shift(Person person, ShiftRequest request);

  List<CheckedRunbook> runbooks();

  /** Whether it is a shipped runbook that the setting {@code shipped} leaves out. */
  boolean isUnlisted(String runbook);

  /** Names of nodes or namespaces for the form of a runbook, as a worker lists them. */
  List<String> choices(Person person, String runbook, Target cluster, String kind, String typed);
}
