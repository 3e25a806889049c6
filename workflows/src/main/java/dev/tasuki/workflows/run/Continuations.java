package dev.tasuki.workflows.run;

import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.json.PackedJson;
import dev.tasuki.workflows.interpreter.Interpreter;
import dev.tasuki.workflows.interpreter.protocol.Event;
import dev.tasuki.workflows.interpreter.state.RuleChange;
import dev.tasuki.workflows.interpreter.state.RunMemory;
import dev.tasuki.workflows.run.memo.RunMemo;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInfo;
import io.temporal.workflow.unsafe.WorkflowUnsafe;
import java.util.SortedMap;

/** Decides when a run with a long history continues as new, and which state it carries over. */
final class Continuations {
  /**
   * The number of events after which a run continues as new even if it must first wait for a child.
   * Temporal terminates a workflow at 51,200.
   */
  private static final long FULL = 20_000;

  /** The same for a history of few and large events; Temporal ends a run by force at 50 MiB. */
  private static final long FULL_BYTES = 20L << 20;

  /**
   * The largest state, in characters, that can be carried over without a payload store, which is
   * optional.
   */
  private static final int LIGHT = 1_000_000;

  /**
   * The number of events to wait before measuring the state again, if it was too large to carry
   * over.
   */
  private static final long PATIENCE = 2_000;

  /** Packing a larger state would hold up the workflow task. */
  private static final int MOST_PACKED = 10_000_000;

  /** This leaves room for the answers that arrive while the run drains. */
  private static final int LIGHT_WHEN_PACKED = LIGHT / 2;

  /** The calls of loop items share activities, so a short history can still take long to replay. */
  private static final int MOST_HEARD_WITH_LOOPS = 600;

  private final boolean hasPayloadStore;
  private long ripe;
  private int heard;
  private boolean cancelled;

  Continuations(boolean hasPayloadStore) {
    this.hasPayloadStore = hasPayloadStore;
  }

  /** The SDK closes a run that has obeyed a cancellation instead of letting it go on as new. */
  void hear(Event event) {
    cancelled |= event instanceof Event.CancelRequested;
    heard++;
  }

  /**
   * Whether the run should drain for continue-as-new. Once draining has begun, only cancellation
   * stops it.
   */
  boolean due(Interpreter interpreter) {
    if (cancelled || interpreter.resting()) {
      return !cancelled;
    }
    WorkflowInfo info = Workflow.getInfo();
    boolean slowToReplay = heard >= MOST_HEARD_WITH_LOOPS && interpreter.memory().isCarriedPacked();
    return (info.isContinueAsNewSuggested() || slowToReplay)
        && due(
            info.getHistoryLength(),
            info.getHistorySize(),
            interpreter.memory(),
            interpreter.awaitsChildren());
  }

  /** Whether it goes on now, once its history is long. */
  boolean due(long events, long historyBytes, RunMemory memory, boolean awaitsChildren) {
    if (historyBytes >= FULL_BYTES && memory.follows(RuleChange.LARGE_HISTORY_IS_FULL)) {
      return true;
    }
    boolean full = events >= FULL;
    if (events < ripe || (awaitsChildren && !full)) {
      return false;
    }
    if (!full && isHeavy(memory)) {
      ripe = events + PATIENCE;
      return false;
    }
    return true;
  }

  /** Weighs the English of texts too, as the histories of earlier releases require. */
  private boolean isHeavy(RunMemory memory) {
    if (!memory.isCarriedPacked()) {
      return WorkflowUnsafe.deadlockDetectorOff(() -> Json.write(memory).length() > LIGHT);
    }
    byte[] json = WorkflowUnsafe.deadlockDetectorOff(() -> PackedJson.json(memory));
    if (json.length <= LIGHT_WHEN_PACKED || json.length > MOST_PACKED) {
      return json.length > MOST_PACKED;
    }
    // The worker of a replay may have other settings, or compress differently.
    return Workflow.sideEffect(
        Boolean.class,
        () ->
            !hasPayloadStore
                && WorkflowUnsafe.deadlockDetectorOff(() -> PackedJson.pack(json)).length()
                    > LIGHT_WHEN_PACKED);
  }

  /** Ends this execution; nothing after it runs. */
  static void goOn(RunInput input, Interpreter interpreter, SortedMap<String, String> messages) {
    Lineage lineage =
        Lineages.forNext(interpreter.lineage(), Lineages.RunIds.of(Workflow.getInfo()));
    Carried carried =
        WorkflowUnsafe.deadlockDetectorOff(
            () -> Carried.of(interpreter.memory(), lineage, messages));
    long weight = WorkflowUnsafe.deadlockDetectorOff(interpreter::weight);
    Workflow.continueAsNew(
        LargeRuns.nextExecution(weight)
            .setTypedSearchAttributes(
                input
                    .tags()
                    .map(tags ->
                        tags.following(interpreter.memory())
                            .attributes(interpreter.excerpt().view().state()))
                    .orElseGet(Workflow::getTypedSearchAttributes))
            .setMemo(RunMemo.of(input.runbook().definition(), input.start().body()))
            .build(),
        input
            .goingOn(carried)
            .with(
                Lineages.descent(input)
                    .map(it -> it.forNext(Workflow.getInfo().getFirstExecutionRunId()))));
  }
}
