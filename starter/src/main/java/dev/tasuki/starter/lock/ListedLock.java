package dev.tasuki.starter.lock;

import dev.tasuki.protocol.api.LockSummary;
import dev.tasuki.protocol.api.LockSummary.Standing;
import dev.tasuki.starter.run.listing.ListedRun;
import dev.tasuki.starter.run.listing.Memos;
import dev.tasuki.values.message.Text;
import dev.tasuki.workflows.lock.LockMemo;
import dev.tasuki.workflows.lock.LockWorkflow;
import dev.tasuki.workflows.run.memo.RunLine;
import io.temporal.client.WorkflowExecutionMetadata;
import java.util.List;
import java.util.Optional;

/** A lock as Temporal knows it without any worker. */
record ListedLock(WorkflowExecutionMetadata lock) {
  /** As {@link LockWorkflow#keyOf}. */
  String key() {
    return LockWorkflow.keyOf(lock.getExecution().getWorkflowId());
  }

  LockMemo status() {
    return Memos.read(lock, LockMemo.KEY, LockMemo.class)
        .orElseGet(() -> new LockMemo(Optional.of(lock.getStartTime()), 0));
  }

  Optional<String> likelyHolder() {
    return Memos.read(lock, LockMemo.LIKELY_HOLDER, String.class);
  }

  /** Absent unless this open run says that it alone holds the lock, and nobody waits for it. */
  Optional<LockSummary> heldBy(ListedRun run) {
    LockMemo status = status();
    Optional<RunLine> line = run.line();
    if (status.waiting() > 0 || status.since().isEmpty() || line.isEmpty()) {
      return Optional.empty();
    }
    Text now = RunLine.shortened(line.get().nowText());
    Standing holder =
        new Standing(run.id(), run.run().getWorkflowType(), status.since().get(), now);
    return line.get().locks().stream()
        .filter(key -> LockWorkflow.idOf(key).equals(lock.getExecution().getWorkflowId()))
        .findFirst()
        .map(key ->
            new LockSummary(key, Optional.of(holder), List.of(), List.of(), Optional.empty()));
  }
}
