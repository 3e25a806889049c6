package dev.tasuki.workflows.interpreter.state;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.tasuki.protocol.activity.Execution;
import dev.tasuki.workflows.interpreter.protocol.JsonFields;
import java.time.Duration;
import java.util.Optional;

/** The executions of a script or a workflow, which run on without a worker. */
@JsonFields
public final class DetachedMemory {
  private Optional<Integer> reserving = Optional.empty();
  private Optional<ExecutionMemory> execution = Optional.empty();
  private Optional<Execution.Reserved> lastExecution = Optional.empty();
  private Optional<String> link = Optional.empty();

  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  private boolean previewUsed;

  /** The current execution, which is present while any of the step's work may be running. */
  public Optional<ExecutionMemory> execution() {
    return execution;
  }

  /** The last execution that may have begun, and whose end is recorded. */
  public Optional<Execution.Reserved> lastExecution() {
    return lastExecution;
  }

  /** The URL of the latest execution. */
  public Optional<String> link() {
    return link;
  }

  /** A reservation whose answer was lost is found again under its old number. */
  public void reserve(int number, Duration limit) {
    ExecutionMemory next = new ExecutionMemory();
    next.limit = limit;
    next.number = reserving.orElse(number);
    reserving = Optional.of(next.number);
    execution = Optional.of(next);
  }

  public void reserved(Execution.Reserved reservation) {
    reserving = Optional.empty();
    execution.orElseThrow().reservation = Optional.of(reservation);
  }

  public void linkTo(Optional<Execution.Reserved> shown) {
    link = shown.flatMap(Execution.Reserved::link);
  }

  public void ended(ExecutionMemory over) {
    lastExecution = over.reservation;
  }

  /** Whether an execution may have begun since the script's preview was made. */
  public boolean hasUsedPreview() {
    return previewUsed;
  }

  public void usePreview() {
    previewUsed = true;
  }

  public void renewPreview() {
    previewUsed = false;
  }

  public void release() {
    execution = Optional.empty();
  }
}
