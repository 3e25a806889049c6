package dev.tasuki.simulator;

import dev.tasuki.activities.trust.RunHistories;
import dev.tasuki.protocol.lock.LockAnswer;
import dev.tasuki.protocol.lock.LockRequest;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.runs.view.parts.OpenItems;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.run.RunInput;
import java.util.Optional;

/** Temporal with the runs on it, as people and workers reach it. It is simulated or real. */
interface Engine extends RunHistories {
  void start(RunInput input);

  /** What an open run asks; empty if it has ended. */
  Optional<Questions> questions(String run);

  /** Sends a decision, command, answer or takeover, and returns whether the run has accepted it. */
  boolean update(String run, Event event);

  void signal(String run, Event event);

  void cancel(String run);

  LockAnswer requestLock(LockRequest request);

  /** Makes Temporal itself suffer a fault, and returns whether that was possible now. */
  boolean suffer(Fault fault, String run, int degree);

  record Questions(RunReference run, OpenItems open) {}
}
