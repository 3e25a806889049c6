package dev.tasuki.activities.trust;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.Descent;
import dev.tasuki.runbook.pinned.PinnedRunbook;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.StartRecord;
import dev.tasuki.runs.start.Mode;
import dev.tasuki.runs.start.RunReference;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.json.Json;
import dev.tasuki.values.message.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Traces a call to its run, and that run to a signed start. */
final class SignedStarts {
  /**
   * The longest delay from signing a start to running it. It leaves time to retry after a lost
   * response, but keeps a signed start from being replayed later.
   */
  static final Duration LONGEST_START = Duration.ofMinutes(15);

  /** The allowed clock skew between the starter and Temporal. */
  static final Duration CLOCKS = Duration.ofMinutes(1);

  /**
   * The maximum nesting depth of child runs. A checked library has no cycles, but a history cannot
   * be trusted.
   */
  private static final int DEEPEST = 20;

  private final Verifier verifier;
  private final RunHistories histories;
  private final String taskQueue;

  /**
   * Safe to cache, because neither an execution's start nor the keys change. An entry is dropped
   * when its start is no longer referenced.
   */
  private final Cache<ExecutionStart, StartRecord> proven =
      CacheBuilder.newBuilder().weakKeys().build();

  SignedStarts(Verifier verifier, RunHistories histories, String taskQueue) {
    this.verifier = verifier;
    this.histories = histories;
    this.taskQueue = taskQueue;
  }

  /** A run's start, and the pinned runbook whose digest that start names. */
  record Origin(StartRecord start, PinnedRunbook runbook) {}

  /**
   * Verifies that a call matches the run that scheduled it.
   *
   * @throws RunbookException {@code RUN_UNPROVEN}, {@code SIGNATURE_REFUSED}
   */
  Origin of(ActionCall call, Caller caller) {
    ExecutionStart run = beginning(caller.workflowId(), caller.runId());
    Origin origin = origin(run);
    same("start.part.run", run.firstRunId(), call.run().firstRunId());
    same("start.part.run", run.workflowId(), call.run().workflowId());
    same("start.part.runbook", run.type(), call.run().runbook());
    same("start.part.mode", origin.start().mode(), call.mode());
    same("start.time", proven(run).at(), call.lineage().since());
    return origin;
  }

  /** The first execution of a run, or its latest if Temporal has deleted that. */
  Caller executionOf(RunReference run) {
    String runId =
        histories
            .beginning(run.workflowId(), run.firstRunId())
            .or(() ->
                histories
                    .beginning(run.workflowId(), "")
                    .filter(it -> it.firstRunId().equals(run.firstRunId())))
            .map(ExecutionStart::runId)
            .orElse(run.firstRunId());
    return new Caller(run.workflowId(), runId);
  }

  /** Returns the root of a run that {@link #of} has verified; empty if it has no parent. */
  Optional<RunReference> root(Caller caller) {
    return ancestors(caller).reversed().stream().findFirst();
  }

  /**
   * The definition of a verified run's root, which has those of all its children. If Temporal has
   * deleted the root, it is that of the highest run that is left.
   */
  PinnedRunbook outermost(Caller caller) {
    ExecutionStart highest =
        ancestors(caller).reversed().stream()
            .map(this::executionOf)
            .flatMap(it -> histories.beginning(it.workflowId(), it.runId()).stream())
            .findFirst()
            .orElseGet(() -> beginning(caller.workflowId(), caller.runId()));
    return origin(highest).runbook();
  }

  /** Returns the parent of a verified run, and so on up to its root. */
  List<RunReference> ancestors(Caller caller) {
    List<RunReference> ancestors = new ArrayList<>();
    ExecutionStart run = beginning(caller.workflowId(), caller.runId());
    Optional<Descent> descent = descentIfCut(run);
    if (descent.isPresent()) {
      return descent.get().ancestors();
    }
    while (run.parent().isPresent()) {
      run = beginning(run.parent().get().workflowId(), run.parent().get().runId());
      ancestors.add(new RunReference(run.workflowId(), run.firstRunId(), run.type()));
    }
    return ancestors;
  }

  /**
   * The failover version under which a verified run began, or the one at its root. If Temporal has
   * deleted that, it is the lowest that a global namespace can have.
   */
  long failoverVersion(Caller caller) {
    ExecutionStart run = beginning(caller.workflowId(), caller.runId());
    if (isCut(run, 0)) {
      return 1;
    }
    while (run.parent().isPresent()) {
      run = beginning(run.parent().get().workflowId(), run.parent().get().runId());
    }
    return beginning(run.workflowId(), run.firstRunId()).failoverVersion();
  }

  /** The start that the starter signed for this run, or for the one at its root. */
  StartRecord signed(Caller caller) {
    return proven(beginning(caller.workflowId(), caller.runId()));
  }

  /** Verifies an execution. Only successes are cached. */
  private StartRecord proven(ExecutionStart run) {
    StartRecord start = proven.getIfPresent(run);
    if (start == null) {
      start = descentIfCut(run).map(it -> prove(run, it)).orElseGet(() -> prove(run, 0));
      checkFormat(start);
      proven.put(run, start);
    }
    return start;
  }

  /**
   * Present if Temporal's retention has cut the way to the signed start, and the run carries it.
   */
  private Optional<Descent> descentIfCut(ExecutionStart run) {
    Optional<String> parent = run.parent().map(ExecutionStart.Parent::runId);
    return run.input()
        .flatMap(ExecutionStart.Input::descent)
        .filter(it -> it.fits(carried(run), run.firstRunId(), parent) && isCut(run, 0));
  }

  private boolean isCut(ExecutionStart run, int depth) {
    return histories.beginning(run.workflowId(), run.firstRunId()).isEmpty()
        || (depth < DEEPEST
            && run.parent()
                .filter(by ->
                    histories
                        .beginning(by.workflowId(), by.runId())
                        .map(parent -> isCut(parent, depth + 1))
                        .orElse(true))
                .isPresent());
  }

  /** The proof of the input shows that runs have made each link, so only the root is in doubt. */
  private StartRecord prove(ExecutionStart run, Descent descent) {
    StartRecord root = verifier.verify(descent.start());
    checkStartTime(descent.began(), root);
    if (descent.ancestors().isEmpty()) {
      same("start.part.start", root, origin(run).start());
    }
    return root;
  }

  /**
   * Returns the run's first execution. Carried-over state is trusted only if the first execution
   * began without any.
   */
  private ExecutionStart first(ExecutionStart run) {
    if (!carried(run)) {
      return run;
    }
    ExecutionStart first = beginning(run.workflowId(), run.firstRunId());
    if (carried(first)) {
      throw unproven(Text.of("start.has-memory"));
    }
    same("start.part.start", origin(first).start(), origin(run).start());
    same("start.part.runbook", first.type(), run.type());
    same("start.part.parent", first.parent(), run.parent());
    return first;
  }

  private static boolean carried(ExecutionStart run) {
    return run.input().map(ExecutionStart.Input::carried).orElse(false);
  }

  /** Verifies the chain of parents, and returns the signed start of the root run. */
  private StartRecord prove(ExecutionStart execution, int depth) {
    ExecutionStart run = first(execution);
    Origin origin = origin(run);
    if (run.parent().isEmpty()) {
      verifier.verify(run.input().orElseThrow().start());
      // A reset copies the first event, and Temporal later deletes the execution that it has
      // replaced.
      checkStartTime(
          histories.beginning(run.workflowId(), run.firstRunId()).orElse(run).at(), origin.start());
      return origin.start();
    }
    if (depth == DEEPEST) {
      throw unproven(Text.of("start.too-deep", DEEPEST));
    }
    ExecutionStart.Parent by = run.parent().get();
    ExecutionStart parent = beginning(by.workflowId(), by.runId());
    ChildOrder order =
        histories
            .childOrder(by.workflowId(), by.runId(), run.workflowId())
            .orElseThrow(() -> unproven(Text.of("start.not-by-parent", by.workflowId())));
    same("start.child-type", order.type(), run.type());
    same("start.child-input", order.inputDigest(), run.inputDigest());
    Origin of = origin(parent);
    if (!of.runbook().runbooks().containsKey(run.type())) {
      throw unproven(Text.of("start.not-a-child", run.type()));
    }
    PinnedRunbook child = of.runbook().child(run.type(), origin.start().target());
    same("start.part.definition", child.digest(), origin.start().definitionDigest());
    same("start.part.requester", of.start().requester(), origin.start().requester());
    same("start.part.requester", of.start().accountable(), origin.start().accountable());
    same("start.part.agent", of.start().agent(), origin.start().agent());
    same("start.part.bundle", of.start().bundle(), origin.start().bundle());
    if (of.start().mode() != Mode.EXECUTE) {
      same("start.part.mode", of.start().mode(), origin.start().mode());
    }
    return prove(parent, depth + 1);
  }

  /** Returns the data that an execution started with, after checking that it is consistent. */
  private Origin origin(ExecutionStart run) {
    ExecutionStart.Input input = run.input().orElseThrow(() -> unproven(Text.of("start.missing")));
    StartRecord start = input.start().body();
    same("start.part.run", start.workflowId(), run.workflowId());
    same("start.part.definition", start.definitionDigest(), input.digest());
    same("start.part.runbook", input.runbook().definition().id(), run.type());
    same("start.queue", taskQueue, run.taskQueue());
    return new Origin(start, input.runbook());
  }

  private static void checkFormat(StartRecord start) {
    int format = start.format().orElse(StartRecord.FORMAT);
    if (format > StartRecord.FORMAT) {
      throw unproven(Text.of("start.newer-format", format, StartRecord.FORMAT));
    }
  }

  private static void checkStartTime(Instant at, StartRecord start) {
    if (at.isBefore(start.at().minus(CLOCKS)) || at.isAfter(start.at().plus(LONGEST_START))) {
      throw unproven(Text.of("start.expired", start.at(), at, LONGEST_START.toMinutes()));
    }
  }

  private ExecutionStart beginning(String workflowId, String runId) {
    return histories
        .beginning(workflowId, runId)
        .orElseThrow(() -> unproven(Text.of("start.no-execution", runId, workflowId)));
  }

  private static void same(String part, Object expected, Object found) {
    if (!expected.equals(found) && !Json.write(expected).equals(Json.write(found))) {
      throw unproven(Text.of("start.differs", Text.of(part)));
    }
  }

  static RunbookException unproven(Text why) {
    return new RunbookException(RunbookError.RUN_UNPROVEN, Text.of("call.unproven", why));
  }
}
