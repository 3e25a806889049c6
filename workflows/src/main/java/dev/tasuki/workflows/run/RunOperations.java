package dev.tasuki.workflows.run;

import dev.tasuki.protocol.activity.LiveLine;
import dev.tasuki.protocol.lock.LockUpdate;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Rerun;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.TakeRecord;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.workflows.lock.LockWorkflow;
import dev.tasuki.workflows.pause.SwitchesWorkflow;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.UpdateMethod;
import io.temporal.workflow.UpdateValidatorMethod;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What can be asked of a run. A refused update fails with a message {@code CODE: text}, the code
 * being one of {@link dev.tasuki.values.error.RunbookError#id}: sdk-java 1.38.0 keeps nothing else
 * of a validator's failure.
 */
public interface RunOperations {
  String DECIDE = "decide";
  String DECIDE_LATER = "decideLater";
  String COMMAND = "command";
  String ANSWER = "answer";
  String VIEW = "view";
  String FOLDED_VIEW = "foldedView";
  String FAILED_ITEMS = "failedItems";
  String OBJECTS = "objects";
  String LEAVE = "leave";
  String CANCEL = "cancel";

  /** The reason that a run sends with {@link #LEAVE}. */
  public static final String PARENT_ABORTED = "the run that started it was aborted";

  String ALERT_RESOLVED = "alertResolved";
  String GIVE_UP_LOCK = "giveUpLock";

  /** Answers an open gate. The update id is the decision's click id. */
  @UpdateMethod(
      name = DECIDE,
      description = "Answers an open gate. Sent by the starter, for a person.")
  Answer decide(Signed<DecisionRecord> decision);

  @UpdateValidatorMethod(updateName = DECIDE)
  void checkDecision(Signed<DecisionRecord> decision);

  /**
   * The same, where no worker answered the update in time: counted, by the same checks, once one
   * does. The person has gone by then, so a refusal becomes a note of the run.
   */
  @SignalMethod(
      name = DECIDE_LATER,
      description = "Answers an open gate while no worker answers. Sent by the starter.")
  void decideLater(Signed<DecisionRecord> decision);

  /** Applies a command such as retry or skip to a held step, or aborts the run. */
  @UpdateMethod(
      name = COMMAND,
      description = "Moves a held run on, or aborts it. Sent by the starter, for a person.")
  Answer command(Signed<CommandRecord> command);

  @UpdateValidatorMethod(updateName = COMMAND)
  void checkCommand(Signed<CommandRecord> command);

  /** Answers an open form. */
  @UpdateMethod(
      name = ANSWER,
      description = "Answers an open form. Sent by the starter, for a person.")
  Answer answer(Signed<AnswerRecord> answer);

  @UpdateValidatorMethod(updateName = ANSWER)
  void checkAnswer(Signed<AnswerRecord> answer);

  /** Says how far an attempt is. */
  @SignalMethod(
      name = LiveLine.SIGNAL,
      description = "How far a step is that goes on. Sent by its worker, for users to read.")
  void liveLine(LiveLine said);

  /** How a request for a lock stands. */
  @SignalMethod(
      name = LockWorkflow.NEWS,
      description = "How the run's request for a lock stands. Sent by the lock.")
  void lockNews(LockUpdate update);

  /** Gives a lock up to the next run in its queue. The update id is the click id. */
  @UpdateMethod(
      name = GIVE_UP_LOCK,
      description =
          "Gives a lock up to the run that waits next. Sent by the starter, for a person.")
  Answer giveUpLock(Signed<TakeRecord> take);

  @UpdateValidatorMethod(updateName = GIVE_UP_LOCK)
  void checkGiveUpLock(Signed<TakeRecord> take);

  /** Something that was paused goes on; a hint, which proves nothing. */
  @SignalMethod(
      name = SwitchesWorkflow.LIFTED,
      description = "Something that was paused goes on. Sent by the switches.")
  void switchLifted();

  /** This run, or the one that started it, was paused or resumed; ignored unless signed. */
  @SignalMethod(
      name = SwitchesWorkflow.SWITCHED,
      description = "Pauses or resumes this run. Sent by the switches.")
  void switched(Signed<SwitchRecord> order);

  /** The alert that this run answers to is over. Changes nothing by itself: users look again. */
  @SignalMethod(
      name = ALERT_RESOLVED,
      description = "The alert of this run is resolved. Sent by the starter, or by a parent run.")
  void alertResolved(Instant at);

  /** The run that started this one is aborted, and everything shall stay as it is. */
  @SignalMethod(
      name = LEAVE,
      description = "Ends the run and leaves everything as it is. Sent by the run that started it.")
  void leave(String reason);

  /** Unlike a cancellation in Temporal, this signal has a proof of its sender. */
  @SignalMethod(
      name = CANCEL,
      description = "Ends the run and rolls it back. Sent by the run that started it.")
  void cancel();

  /** The whole view, or the folded one if the whole is too large for Temporal. */
  @QueryMethod(name = VIEW, description = "The run as users see it.")
  RunView view();

  @QueryMethod(name = FOLDED_VIEW, description = "The run with only some items of each long loop.")
  Optional<RunView> foldedView(ItemSelection selection);

  @QueryMethod(name = FAILED_ITEMS, description = "The loop items on which it can be run again.")
  Rerun failedItems();

  @QueryMethod(name = OBJECTS, description = "The names of the hosts and objects of the run.")
  List<String> objects();
}
