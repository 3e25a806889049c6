package dev.tasuki.workflows.run;

import static dev.tasuki.workflows.handler.InWorkflow.allowed;

import dev.tasuki.protocol.activity.LiveLine;
import dev.tasuki.protocol.lock.LockUpdate;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.AnswerRecord;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.DecisionRecord;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Rerun;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.runs.signed.SwitchRecord;
import dev.tasuki.runs.signed.TakeRecord;
import dev.tasuki.runs.view.RunView;
import dev.tasuki.runs.view.loop.ItemSelection;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.interpreter.Interpreter;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.protocol.RunOrder;
import dev.tasuki.workflows.payload.TasukiData;
import io.temporal.workflow.unsafe.WorkflowUnsafe;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The update, signal and query handlers of a run. They are a separate object, because a workflow
 * that is its own listener would lose handlers.
 *
 * <p>Only validators check updates, directly before the handler: a replay runs every handler again,
 * and an accepted update must stay accepted even if the checks change. Signals have no validator,
 * so a replay repeats their checks.
 */
public final class RunHandlers implements RunOperations {
  private final Supplier<Interpreter> run;
  private final InstantSource clock;
  private final SignatureCheck signatures;
  private final RunJournal journal;
  private final LiveLines lines;
  private final UnaryOperator<RunView> noted;
  private final Consumer<Event> inbox;
  private final Consumer<List<RunOrder>> heard;

  /**
   * Creates the handlers.
   *
   * @param run supplies the interpreter, or throws why the run could not start
   * @param inbox queues events for the run's main loop
   * @param heard receives the orders that result from a user's input
   */
  RunHandlers(
      Supplier<Interpreter> run,
      InstantSource clock,
      SignatureCheck signatures,
      RunJournal journal,
      LiveLines lines,
      UnaryOperator<RunView> noted,
      Consumer<Event> inbox,
      Consumer<List<RunOrder>> heard) {
    this.run = run;
    this.clock = clock;
    this.signatures = signatures;
    this.journal = journal;
    this.lines = lines;
    this.noted = noted;
    this.inbox = inbox;
    this.heard = heard;
  }

  /** The handlers of a run outside Temporal, which has no journal and no chat messages. */
  public RunHandlers(
      Interpreter run,
      InstantSource clock,
      SignatureCheck signatures,
      Consumer<Event> inbox,
      Consumer<List<RunOrder>> heard) {
    this(
        () -> run,
        clock,
        signatures,
        RunJournal.none(),
        new LiveLines(),
        UnaryOperator.identity(),
        inbox,
        heard);
  }

  @Override
  public Answer decide(Signed<DecisionRecord> decision) {
    DecisionRecord body = decision.body();
    return counted(body.clickId(), body.person(), decision, new Event.Decided(decision));
  }

  @Override
  public void checkDecision(Signed<DecisionRecord> decision) {
    Interpreter interpreter = run.get();
    allowed(() -> interpreter.check(signatures.verified(decision), clock.instant()));
  }

  @Override
  public void decideLater(Signed<DecisionRecord> decision) {
    DecisionRecord body = decision.body();
    Interpreter interpreter = run.get();
    Text why = signatures.recorded(decision);
    if (why.isEmpty()) {
      try {
        interpreter.checkLate(body, clock.instant());
        if (interpreter.told(body.clickId(), body.person()).isEmpty()) {
          journal.counts(decision, body.clickId());
        }
        handle(new Event.Decided(decision));
        return;
      } catch (RunbookException e) {
        why = Text.join(": ", e.error().id(), e.text());
        journal.uncounted(body, why.english());
      }
    }

    interpreter.note(Text.of("decision.late-not-counted", body.person().name(), why));
    heard.accept(List.of());
  }

  @Override
  public Answer command(Signed<CommandRecord> command) {
    CommandRecord body = command.body();
    return counted(body.clickId(), body.person(), command, new Event.Commanded(command));
  }

  @Override
  public void checkCommand(Signed<CommandRecord> command) {
    Interpreter interpreter = run.get();
    allowed(() -> {
      CommandRecord body = signatures.verified(command);
      interpreter.check(body);
      interpreter.checkInputs(body);
    });
  }

  @Override
  public Answer answer(Signed<AnswerRecord> answer) {
    AnswerRecord body = answer.body();
    return counted(body.clickId(), body.person(), answer, new Event.FormAnswered(answer));
  }

  @Override
  public void checkAnswer(Signed<AnswerRecord> answer) {
    Interpreter interpreter = run.get();
    allowed(() -> interpreter.check(signatures.verified(answer), clock.instant()));
  }

  /** Handles a click once. A repeated click gets the same answer. */
  private Answer counted(String clickId, Person person, Signed<?> order, Event event) {
    Interpreter interpreter = run.get();
    Optional<Text> told = interpreter.told(clickId, person);
    if (told.isPresent()) {
      return new Answer(false, told.get());
    }
    journal.counts(order, clickId);
    handle(event);
    return new Answer(true, interpreter.told(clickId, person).orElse(Text.EMPTY));
  }

  /** A large run may take longer than the deadlock detector allows. */
  private void handle(Event event) {
    Instant now = clock.instant();
    heard.accept(WorkflowUnsafe.deadlockDetectorOff(() -> run.get().handle(event, now)));
  }

  @Override
  public void liveLine(LiveLine said) {
    lines.add(said);
  }

  @Override
  public void lockNews(LockUpdate update) {
    inbox.accept(new Event.LockTold(update));
  }

  @Override
  public Answer giveUpLock(Signed<TakeRecord> take) {
    TakeRecord body = take.body();
    return counted(body.clickId(), body.person(), take, new Event.LockTaken(take));
  }

  @Override
  public void checkGiveUpLock(Signed<TakeRecord> take) {
    Interpreter interpreter = run.get();
    allowed(() -> interpreter.check(signatures.verified(take)));
  }

  @Override
  public void switchLifted() {
    inbox.accept(new Event.SwitchLifted());
  }

  @Override
  public void switched(Signed<SwitchRecord> order) {
    Interpreter interpreter = run.get();
    Text why = signatures.recorded(order);
    if (why.isEmpty()) {
      try {
        interpreter.check(order.body());
        handle(new Event.Switched(order));
        return;
      } catch (RunbookException e) {
        why = Text.join(": ", e.error().id(), e.text());
      }
    }
    interpreter.note(Text.of("pause.not-counted", order.body().person().name(), why));
    heard.accept(List.of());
  }

  @Override
  public void alertResolved(Instant at) {
    inbox.accept(new Event.AlertResolved(at));
  }

  @Override
  public void leave(String reason) {
    inbox.accept(new Event.LeaveRequested(reason));
  }

  @Override
  public void cancel() {
    inbox.accept(new Event.CancelledByParent());
  }

  @Override
  public RunView view() {
    RunView whole = noted.apply(lines.over(run.get().view()));
    if (whole.loops().isEmpty() || TasukiData.fitsWhole(whole)) {
      return whole;
    }
    // The caller has asked for every item, so the view says that some are left out.
    RunView folded = foldedView(ItemSelection.SAMPLES).orElseThrow();
    return folded.withNotes(
        Stream.concat(
                Stream.of(Text.of("items.too-many-to-show")),
                folded.progress().noteTexts().stream())
            .toList());
  }

  @Override
  public Optional<RunView> foldedView(ItemSelection selection) {
    return run.get().folded(selection).map(lines::over).map(noted);
  }

  @Override
  public Rerun failedItems() {
    return run.get().failedItems();
  }

  @Override
  public List<String> objects() {
    return run.get().objects();
  }
}
