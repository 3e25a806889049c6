package dev.tasuki.workflows.oncall;

import dev.tasuki.runs.oncall.OnCallBoard;
import dev.tasuki.runs.oncall.PagerShifts;
import dev.tasuki.runs.oncall.ShiftRecord;
import dev.tasuki.runs.signed.Answer;
import dev.tasuki.runs.signed.Signed;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.SignalMethod;
import io.temporal.workflow.UpdateMethod;
import io.temporal.workflow.UpdateValidatorMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;
import java.util.List;

/** The on-call board of a namespace. It is started when there is first something to keep. */
@WorkflowInterface
public interface OnCallWorkflow {
  String TYPE = "tasuki-on-call";

  /** The workflow id: there is one. */
  String ID = TYPE;

  String SHIFT = "shift";
  String READ = "read";
  String BOARD = "board";

  /** All schedules that a worker has read in PagerDuty. */
  record Read(List<PagerShifts> pagers) {}

  @WorkflowMethod(name = TYPE)
  void run(OnCallBoard first);

  @UpdateMethod(name = SHIFT, description = "Takes a shift or gives it back. Sent by the starter.")
  Answer shift(Signed<ShiftRecord> order);

  @UpdateValidatorMethod(updateName = SHIFT)
  void checkShift(Signed<ShiftRecord> order);

  @SignalMethod(name = READ, description = "The shifts in PagerDuty changed. Sent by a worker.")
  void read(Read read);

  @QueryMethod(name = BOARD, description = "Takeovers, and the shifts from PagerDuty.")
  OnCallBoard board();
}
