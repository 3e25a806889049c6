package dev.tasuki.workflows.interpreter.context;

import dev.tasuki.catalogue.Repeat;
import dev.tasuki.protocol.activity.ActionCall;
import dev.tasuki.protocol.activity.ActionPhase;
import dev.tasuki.protocol.activity.SentAttempts;
import dev.tasuki.protocol.activity.TargetRequest;
import dev.tasuki.protocol.approval.GateProof;
import dev.tasuki.runs.signed.CommandRecord;
import dev.tasuki.runs.signed.Signed;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.workflows.interpreter.changes.Try;
import dev.tasuki.workflows.interpreter.protocol.CallKind;
import dev.tasuki.workflows.interpreter.state.GateMemory;
import dev.tasuki.workflows.interpreter.state.Purpose;
import dev.tasuki.workflows.interpreter.state.StepMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/** Builds the calls to action handlers, with their inputs, run, approval and token. */
public final class ActionCalls {
  /**
   * The time allowed from deciding to retry until the request arrives: up to a minute for a worker
   * to take it, and the rest to send it.
   */
  private static final Duration TO_ARRIVE = Duration.ofMinutes(2);

  private final Run run;

  ActionCalls(Run run) {
    this.run = run;
  }

  /** Assigns a unique timestamp. Call it before sending any call that may make a change. */
  public void sending(Node node) {
    if (run.tree.changes(node)) {
      run.memory.losses.stamp(run.step(node).resets, run.now);
      run.step(node).tries.send(run.now);
    }
  }

  public ActionCall of(Node node, StepMemory step) {
    ActionCall call = of(node, step.inputs.values(), step);
    try {
      return call.keeping(run.scope.keeping(node));
    } catch (RunbookException e) {
      // The first attempt reports this error. A probe proceeds without `keep`.
      return call;
    }
  }

  public ActionCall of(Node node, SortedMap<String, Object> input, StepMemory step) {
    Optional<GateMemory.Passage> approved =
        passed(node)
            .filter(_ -> run.tree.approvable(node))
            .map(it -> run.gate(run.tree.node(it.gate())).passages().get(it.revision()));
    return of(node, input, step, step.inputs.facts())
        .boundBy(new CallBindings(run).of(node, approved));
  }

  private ActionCall of(
      Node node,
      SortedMap<String, Object> input,
      StepMemory step,
      Optional<SortedMap<String, Object>> facts) {
    return new ActionCall(
            input,
            run.target(node),
            run.reference,
            run.start.body().mode(),
            node.path,
            step.resets.blocking().isPresent() ? ActionCall.ANY_GROUP : step.calls.group(),
            Math.max(1, step.calls.inGroup()),
            facts,
            step.inputs.hint(),
            run.tree.approvable(node) ? approval(node) : Optional.empty(),
            node.action().risk(),
            run.lineage,
            cleared(node, step))
        .alertResolvedAt(run.memory.alertResolved())
        .after(step.calls.turnedAway())
        .knowing(
            run.tree.changes(node) ? run.memory.losses.knownTo(step.resets) : SentAttempts.NONE)
        .passing(step.holds.pass())
        .changedBy(changes(node, step));
  }

  /** The commands that overrode the inputs of this step, or of the step that it inverts. */
  private List<Signed<CommandRecord>> changes(Node node, StepMemory step) {
    return node.role == Node.Role.INVERSE
        ? run.step(node.origin.orElseThrow()).inputs.replacements()
        : node.aside() ? List.of() : step.inputs.replacements();
  }

  /**
   * The resets that are cleared for this step. For an action that is safe to repeat, any
   * acknowledged reset is. That excludes actions with an idempotency token, since a reset loses
   * which token was used last.
   */
  private List<String> cleared(Node node, StepMemory step) {
    SortedSet<String> cleared = step.resets.cleared();
    if (run.facts(node).repeat() == Repeat.SAFE) {
      cleared.addAll(run.memory.losses.acknowledged());
    }
    return List.copyOf(cleared);
  }

  /** Whether the target still knows the step's token when the next attempt reaches it. */
  public boolean remembered(Node node, StepMemory step) {
    // A reset loses the time of the token's first use, so assume the start of the run.
    Instant since =
        (run.memory.losses.any() ? run.memory.started() : step.calls.tokenSince()).orElse(run.now);
    return run.facts(node)
        .token()
        .map(life -> !run.now.plus(TO_ARRIVE).isAfter(since.plus(life)))
        .orElse(false);
  }

  /**
   * The proof of a change's approval. An undo or {@code finally} step uses the approval of the step
   * or group that it belongs to.
   */
  private Optional<GateProof> approval(Node node) {
    return passed(node)
        .flatMap(
            it -> run.gate(run.tree.node(it.gate())).proof(it.revision(), node.path, node.aside()));
  }

  private Optional<Try.Approval> passed(Node node) {
    List<Node> of = node.aside() ? node.outwards() : List.of(node);
    Optional<Try.Approval> own =
        of.stream().flatMap(n -> run.step(n).tries.approval().stream()).findFirst();
    if (own.isPresent() || !node.aside()) {
      return own;
    }
    return node.gatekeeper()
        .filter(gate -> !run.gate(gate).passages().isEmpty())
        .map(gate -> new Try.Approval(gate.path, run.gate(gate).lastPassageOfCleanup(node.path)));
  }

  public String look(Purpose purpose, String owner, Node node, SortedMap<String, Object> input) {
    return preview(
        purpose, owner, node, input, ActionPhase.LOOK.activityOf(node.action().action()));
  }

  /** Reads what the undo of a timed change would overwrite. */
  void readValues(Node undo, SortedMap<String, Object> input) {
    String activity = ActionPhase.VALUES.activityOf(undo.action().action());
    preview(Purpose.VALUES_LEFT, StepTree.ROOT, undo, input, activity);
  }

  /** Looks up, for a gate, the implementation of a step that cannot be previewed yet. */
  public void identify(String gate, Node node, SortedMap<String, Object> input) {
    preview(
        Purpose.GATE_LOOK,
        gate,
        node,
        input,
        ActionPhase.IDENTIFY.activityOf(node.action().action()));
  }

  /**
   * Asks, for a gate, where a step would go and which files it would call.
   *
   * @param path of the step, which need not exist yet
   * @param at an existing step with the same target
   */
  public void bind(
      String gate, String path, Node at, String action, SortedMap<String, Object> input) {
    ActionCall call =
        new ActionCall(
            input,
            run.target(at),
            run.reference,
            run.start.body().mode(),
            path,
            1,
            1,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            run.lineage,
            List.of());
    run.call(
        gate,
        Purpose.GATE_BINDING,
        path,
        ActionPhase.IDENTIFY.activityOf(action),
        CallKind.LOOK,
        call,
        Outbox.Timeouts.LOOK,
        "where " + run.templates.label(at) + " would go");
  }

  /** Asks a worker whether the run was reset or restored, which the run itself cannot see. */
  public String checkReset(Node node) {
    String activity = ActionPhase.RESET_CHECK.activityOf(node.action().action());
    return preview(Purpose.RESET_CHECK, node.path, node, run.step(node).inputs.values(), activity);
  }

  private String preview(
      Purpose purpose, String owner, Node node, SortedMap<String, Object> input, String activity) {
    return run.call(
        owner,
        purpose,
        node.path,
        activity,
        CallKind.LOOK,
        // A preview reads the current state, so it gets no previously approved facts.
        of(node, input, run.step(node), Optional.empty()),
        Outbox.Timeouts.LOOK,
        "look at what " + run.templates.label(node) + " would do");
  }

  /**
   * Looks up the cluster or account of a step that overrides the run's target.
   *
   * @throws RunbookException if the target's name cannot be evaluated
   */
  public String lookUpTarget(ServiceCall call, String owner, Node node) {
    String name = run.templates.text(node, node.step.cover().target().orElseThrow());
    return run.call(
        owner,
        call,
        node.path,
        new TargetRequest(name),
        "which place " + Run.cut(name, 60) + " is");
  }
}
