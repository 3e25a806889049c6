package dev.tasuki.workflows.incident;

import static dev.tasuki.workflows.handler.InWorkflow.allowed;
import static dev.tasuki.workflows.handler.InWorkflow.now;
import static dev.tasuki.workflows.handler.InWorkflow.refusal;

import dev.tasuki.incidents.model.IncidentCommand;
import dev.tasuki.incidents.model.IncidentRecord;
import dev.tasuki.incidents.model.IncidentRun;
import dev.tasuki.incidents.model.IncidentView;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Person;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import dev.tasuki.values.problem.CauseText;
import dev.tasuki.workflows.incident.state.IncidentMachine;
import dev.tasuki.workflows.incident.state.IncidentMemory;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkflowImplementationOptions;
import io.temporal.workflow.ContinueAsNewOptions;
import io.temporal.workflow.Workflow;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** An incident's workflow. A shell only; what happens is decided by the {@link IncidentMachine}. */
public final class LedIncident implements IncidentWorkflow {
  /** Events; short, since each question to a closed incident replays them. */
  public static final long LONGEST_HISTORY = 1_500;

  private static final int OVERFULL = 3;
  private static final String RECOUNT_DAYS = "recount-days-";
  private static final int RECOUNTED = 1;
  private static final String REPORT_LAYOUT = "report-layout";

  private final Input input;
  private final Verifier verifier;
  private final long longestHistory;
  private final IncidentMachine machine;
  private final IncidentLanes lanes;
  private boolean changed;
  private int miscountedTurns;

  private LedIncident(Input input, Verifier verifier, long longestHistory) {
    this.input = input;
    this.verifier = verifier;
    this.longestHistory = longestHistory;
    machine =
        new IncidentMachine(
            input.id(), input.origin(), input.carried().orElseGet(IncidentMemory::new), now());
    lanes = new IncidentLanes(machine, input.origin(), () -> changed = true);
  }

  /**
   * Makes a worker keep incidents and their register.
   *
   * @param longestHistory events after which a history is begun anew; the same on all workers
   */
  public static void register(Worker worker, Verifier verifier, long longestHistory) {
    RegisterOfIncidents.register(worker, verifier, longestHistory);
    worker.registerWorkflowImplementationFactory(
        IncidentWorkflow.class,
        arguments -> new LedIncident(arguments.get(0, Input.class), verifier, longestHistory),
        WorkflowImplementationOptions.getDefaultInstance());
  }

  static boolean isLong(long longestHistory) {
    return Workflow.getInfo().isContinueAsNewSuggested()
        || Workflow.getInfo().getHistoryLength() > longestHistory;
  }

  /**
   * Verifies the signature, unless the sender is a run: workers have no signing key. The state
   * machine denies runs the commands that are reserved for users.
   */
  static <T extends Record> T believed(Signed<T> signed, Person sender, Verifier verifier) {
    return IncidentRecord.runOf(sender.name()).isPresent()
        ? signed.body()
        : verifier.verify(signed);
  }

  /** Ignores cancellation: an incident ends only by being closed. */
  @Override
  public void lead(Input sameInput) {
    if (input.carried().isEmpty()
        ? !Workflow.getInfo().getParentWorkflowId().equals(Optional.of(IncidentRegister.ID))
        : Workflow.getInfo().getContinuedExecutionRunId().isEmpty()) {
      throw refusal(RunbookError.UNAUTHENTICATED, Text.of("incident.not-from-register"));
    }
    Workflow.newDetachedCancellationScope(this::serve).run();
    if (!over()) {
      Workflow.continueAsNew(
          ContinueAsNewOptions.newBuilder()
              .setMemo(
                  IncidentWorkflow.memoOf(Optional.of(input.origin().opening().restrictedTo())))
              .build(),
          new Input(input.id(), input.origin(), Optional.of(machine.memory())));
    }
  }

  private void serve() {
    Alarm alarm = new Alarm(() -> changed = true);
    while (!over()) {
      changed = false;
      recountDays();
      machine.passTo(now());
      boolean full = isLong(longestHistory);
      // Continue as new once idle. If that never happens and the history keeps growing, start only
      // pages.
      boolean overfull = Workflow.getInfo().getHistoryLength() > OVERFULL * longestHistory;
      if (overfull) {
        lanes.serveCalls();
      } else {
        lanes.serve();
      }
      if (full && lanes.idle() && Workflow.isEveryHandlerFinished()) {
        return;
      }
      alarm.ringAt(
          Stream.of(machine.nextDeadline(), machine.end(), lanes.next().filter(_ -> !overfull))
              .flatMap(Optional::stream)
              .min(Comparator.naturalOrder()));
      Workflow.await(() -> changed || (full && lanes.idle() && Workflow.isEveryHandlerFinished()));
    }
  }

  /**
   * Temporal remembers the answer for each change id, so every turn asks with its own: the turns of
   * an older build replay with their timers, and the first new turn moves them.
   */
  private void recountDays() {
    if (machine.miscountsDays()) {
      miscountedTurns++;
      if (Workflow.getVersion(RECOUNT_DAYS + miscountedTurns, Workflow.DEFAULT_VERSION, RECOUNTED)
          == RECOUNTED) {
        machine.recountDays();
      }
    }
  }

  private boolean over() {
    return machine.end().filter(end -> !end.isAfter(now())).isPresent();
  }

  @Override
  public void checkOrder(Signed<IncidentRecord> signed) {
    allowed(() -> machine.check(believed(signed, signed.body().person(), verifier), now()));
  }

  @Override
  public Answer order(Signed<IncidentRecord> signed) {
    if (signed.body().command() instanceof IncidentCommand.Close) {
      lanes.lookAtRunsNow();
    }
    if (signed.body().command() instanceof IncidentCommand.Sign) {
      int layout =
          Workflow.getVersion(
              REPORT_LAYOUT, Workflow.DEFAULT_VERSION, IncidentView.Signature.LAYOUT);
      machine.signInLayout(layout == Workflow.DEFAULT_VERSION ? 0 : layout);
    }
    changed = true;
    recountDays();
    try {
      return machine.order(signed.body(), now());
    } catch (RunbookException e) {
      throw refusal(e.error(), CauseText.message(e));
    }
  }

  @Override
  public void heard(IncidentRun run) {
    machine.heard(run, now());
    changed = true;
  }

  @Override
  public IncidentView view() {
    return machine.view();
  }
}
