package dev.tasuki.workflows.run;

import dev.tasuki.protocol.activity.Descent;
import dev.tasuki.protocol.activity.Lineage;
import dev.tasuki.runs.start.RunReference;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInfo;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Computes the lineage of runs, by which handlers detect resets. */
public final class Lineages {
  private Lineages() {}

  /**
   * The run ids of an execution.
   *
   * @param first of its chain
   * @param original that it began with, which a reset replaces
   */
  public record RunIds(String first, String original, String current) {
    static RunIds of(WorkflowInfo info) {
      return new RunIds(
          info.getFirstExecutionRunId(), info.getOriginalExecutionRunId(), info.getRunId());
    }
  }

  /** The descent of the current execution. */
  static Optional<Descent> descent(RunInput input) {
    WorkflowInfo info = Workflow.getInfo();
    return input.descentOf(
        info.getFirstExecutionRunId(),
        info.getParentRunId(),
        Instant.ofEpochMilli(info.getRunStartedTimestampMillis()));
  }

  /** The lineage of an execution that begins with this input. */
  public static Lineage of(RunInput input, RunIds ids) {
    boolean reset = !ids.original().equals(ids.current());
    if (input.carried().isPresent() && !reset) {
      return continued(input.carried().get().lineage(), ids);
    }
    return ofNewRun(input, original(ids));
  }

  /**
   * Of a run that takes no lineage over from an earlier execution.
   *
   * @param original the original execution's run id; empty if it is the first in the chain
   */
  public static Lineage ofNewRun(RunInput input, Optional<String> original) {
    // A child that began after its parent was reset may have run before; it is as if reset itself.
    return new Lineage(
        input.parent().flatMap(Lineage::originalRunId).or(() -> original),
        input.parent().map(Lineage::since).orElse(input.start().body().at()),
        input.parent().map(Lineage::under).orElse(List.of()),
        Optional.empty());
  }

  /** The original execution's run id; empty if it is the first in the chain. */
  private static Optional<String> original(RunIds ids) {
    return Optional.of(ids.original()).filter(id -> !id.equals(ids.first()));
  }

  /** The lineage after continue-as-new. An earlier reset keeps its id. */
  private static Lineage continued(Lineage before, RunIds ids) {
    return before.setBackAs().isPresent()
        ? before
        : new Lineage(original(ids), before.since(), before.under(), Optional.empty());
  }

  /** What the execution that continues this one is told. */
  public static Lineage forNext(Lineage own, RunIds ids) {
    return own.setBack(ids.first(), ids.current())
        ? new Lineage(
            own.originalRunId(),
            own.since(),
            own.under(),
            Optional.of(own.comparedTo(ids.current())))
        : own;
  }

  /**
   * What a child is told that begins now: the run id only if this run was reset.
   *
   * @param awaited whether this run waits for its end; one that outlives it shares nothing with it
   */
  public static Lineage forChild(
      Lineage own, RunReference reference, String runId, boolean awaited) {
    boolean reset = own.setBack(reference.firstRunId(), runId);
    List<RunReference> under =
        awaited ? Stream.concat(Stream.of(reference), own.under().stream()).toList() : List.of();
    return new Lineage(
        reset ? Optional.of(own.originalRunId().orElse(reference.firstRunId())) : Optional.empty(),
        own.since(),
        under,
        Optional.empty());
  }
}
