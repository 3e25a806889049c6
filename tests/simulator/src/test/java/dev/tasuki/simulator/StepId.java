package dev.tasuki.simulator;

import dev.tasuki.protocol.activity.ActionCall;
import java.util.Optional;

/** One step of one run. A loop's step has one for each item. */
record StepId(String run, String path) {
  static StepId of(ActionCall call) {
    return new StepId(call.run().workflowId(), call.step());
  }

  /** The id in the runbook, or {@code undo} for an action's own undo. */
  String name() {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  /** The part of the path that names the loop items, blocks and undo around it. */
  String scope() {
    return path.substring(0, path.lastIndexOf('/') + 1);
  }

  /** The change that this step helps to undo. */
  Optional<StepId> undoes() {
    int at = path.indexOf("/undo");
    return at < 0 ? Optional.empty() : Optional.of(new StepId(run, path.substring(0, at)));
  }

  @Override
  public String toString() {
    return (run + " " + path).strip();
  }
}
