package dev.tasuki.workflows.oncall;

import dev.tasuki.runs.oncall.OnCallBoard;
import dev.tasuki.runs.oncall.ShiftRecord;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.handler.InWorkflow;
import io.temporal.worker.Worker;
import io.temporal.worker.WorkflowImplementationOptions;
import io.temporal.workflow.ContinueAsNewOptions;
import io.temporal.workflow.Workflow;

/** Keeps the board for ever. It knows no member and no schedule: the starter judges the rights. */
public final class OnCallOfNamespace implements OnCallWorkflow {
  private final Verifier verifier;
  private OnCallBoard board;

  private OnCallOfNamespace(OnCallBoard board, Verifier verifier) {
    this.board = board;
    this.verifier = verifier;
  }

  public static void register(Worker worker, Verifier verifier) {
    worker.registerWorkflowImplementationFactory(
        OnCallWorkflow.class,
        arguments -> new OnCallOfNamespace(arguments.get(0, OnCallBoard.class), verifier),
        WorkflowImplementationOptions.getDefaultInstance());
  }

  @Override
  public void run(OnCallBoard sameBoard) {
    Workflow.await(
        () -> Workflow.getInfo().isContinueAsNewSuggested() && Workflow.isEveryHandlerFinished());
    Workflow.continueAsNew(ContinueAsNewOptions.newBuilder().build(), board);
  }

  @Override
  public void checkShift(Signed<ShiftRecord> order) {
    InWorkflow.allowed(() -> verifier.verify(order));
  }

  @Override
  public Answer shift(Signed<ShiftRecord> order) {
    boolean counts = !board.has(order.body().person().name(), order.body().clickId());
    if (counts) {
      board = board.with(order, InWorkflow.now());
    }
    return new Answer(counts, Text.EMPTY);
  }

  @Override
  public void read(Read read) {
    board = new OnCallBoard(board.orders(), read.pagers());
  }

  @Override
  public OnCallBoard board() {
    return board;
  }
}
